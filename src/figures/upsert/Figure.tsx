import { MAIL } from '#emq/keys.ts';
import type { ReactNode } from 'react';
import { dueBound, fireTime } from '#emq/scores.ts';
import { Button, Choice, Toggle } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { Stage } from '#ui/Stage.tsx';
import { Past } from '#ui/Axis.tsx';
import { AXIS, HourLines, HourRow, ROW, toX } from '../HourRow.tsx';
import { hourAndMinute, MINUTE, slotOf } from '../hours.ts';
import { EARLIEST, upsert, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = PartProps<UpsertState, UpsertActions>;

/** Room for the flag of the now line. */
const TOP = 24;
/** Below the last row there is room for the line's grip. */
const ROWS = 4 * ROW + 8;
const HEIGHT = TOP + ROWS + AXIS;
/** By how much a drag moves now, in min. */
const DRAG_STEP = 15;
const { actions } = upsert;

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { now, isPaused } = frame.state;
  const wait = frame.keys.list(MAIL.wait);
  return (
    <Stage height={HEIGHT}>
      <Past until={toX(now)} top={TOP} bottom={TOP + ROWS} />
      <HourLines top={TOP} height={ROWS} grip={toX(now)} />
      <Handle
        label="now"
        text={hourAndMinute(now)}
        {...actions.clock.params[0]}
        step={DRAG_STEP}
        value={(now - EARLIEST) / MINUTE}
        x={toX(now)}
        height={TOP + ROWS}
        flag={hourAndMinute(now)}
        onChange={(minutes) => act('clock', minutes)}
      />
      <HourRow
        dataKey={MAIL.repeat}
        top={TOP}
        members={frame.keys.sortedSet(MAIL.repeat).map((entry) => ({ ...entry, time: entry.score }))}
      >
        : the digest’s next run
      </HourRow>
      <HourRow
        dataKey={MAIL.delayed}
        top={TOP + ROW}
        members={frame.keys
          .sortedSet(MAIL.delayed)
          .map((job) => ({ ...job, time: fireTime(job.score), due: job.score <= dueBound(now) }))}
      />
      <HourRow
        dataKey={MAIL.wait}
        top={TOP + 2 * ROW}
        members={wait.map((member, index) => ({
          member,
          time: slotOf(member),
          head: !guess && index === wait.length - 1,
        }))}
      >
        {isPaused && ': paused'}
      </HourRow>
      <HourRow
        dataKey={MAIL.active}
        top={TOP + 3 * ROW}
        members={frame.keys.list(MAIL.active).map((member) => ({ member, time: slotOf(member), claimed: true }))}
      />
    </Stage>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('boot')}>
        Boot a server
      </Button>
      <Button onClick={() => act('ask')}>A worker asks</Button>
      <Toggle pressed={frame.state.isPaused} onChange={(pressed) => act('pause', pressed ? 'paused' : 'running')}>
        Pause
      </Toggle>
    </>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  return (
    <Choice
      label="The code says"
      options={actions.code.params[0].labels}
      value={frame.state.code}
      onChange={(code) => act('code', code)}
    />
  );
}

export default defineFigure(upsert, {
  title: 'Every server declares the same schedule',
  caption:
    'Each boot deletes the next job and makes it again, as the code says. Try this: drag now past the job, then boot a server.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
