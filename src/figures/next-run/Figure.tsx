import { MAIL } from '#emq/keys.ts';
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Stage } from '#ui/Stage.tsx';
import { Past } from '#ui/Axis.tsx';
import { fireTime } from '#emq/scores.ts';
import { AXIS, HourLines, HourRow, ROW, toX } from '../HourRow.tsx';
import { slotOf } from '../hours.ts';
import { nextAsk, nextRun, REPORT, type NextRunActions, type NextRunState } from './scenario.ts';

type Props = PartProps<NextRunState, NextRunActions>;

const ROWS = 4 * ROW;

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { keys, state } = frame;
  return (
    <Stage height={ROWS + AXIS}>
      <Past until={toX(state.now)} top={0} bottom={ROWS} />
      <HourLines top={0} height={ROWS} />
      <HourRow
        dataKey={MAIL.repeat}
        top={0}
        members={keys
          .sortedSet(MAIL.repeat)
          .map((entry) => ({ ...entry, time: entry.score, note: String(entry.score) }))}
      >
        : when {REPORT.id} runs next, in ms
      </HourRow>
      <HourRow
        dataKey={MAIL.delayed}
        top={ROW}
        members={keys.sortedSet(MAIL.delayed).map((job) => ({
          ...job,
          time: fireTime(job.score),
          note: String(job.score),
          head: !guess,
          onTap: () => act('take'),
          tapLabel: 'a worker takes it',
        }))}
      >
        : the job for it, at ms × 4096
      </HourRow>
      <HourRow
        dataKey={MAIL.active}
        top={2 * ROW}
        members={keys.list(MAIL.active).map((member) => ({ member, time: slotOf(member), claimed: true }))}
      />
      <HourRow
        dataKey={MAIL.completed}
        top={3 * ROW}
        members={keys.sortedSet(MAIL.completed).map((job) => ({ ...job, time: slotOf(job.member) }))}
      />
    </Stage>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const isOver = nextAsk(frame.state.now, frame.keys.sortedSet(MAIL.delayed)[0]) === undefined;
  return (
    <>
      <Button main disabled={isOver} onClick={() => act('take')}>
        A worker takes it
      </Button>
      <Button onClick={() => act('remove')}>Delete its job</Button>
      <Button onClick={() => act('declare')}>Declare again</Button>
    </>
  );
}

export default defineFigure(nextRun, {
  title: 'A schedule has one job at a time',
  caption:
    'The set repeat has the time of the report’s next run; the set delayed has the job for it. Try this: tap the delayed job, and a worker takes it.',
  height: ROWS + AXIS,
  Drawing,
  Actions,
});
