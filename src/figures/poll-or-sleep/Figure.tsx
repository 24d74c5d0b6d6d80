import { MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import type { ReactNode } from 'react';
import { Axis, timeAxis } from '#ui/Axis.tsx';
import { Button, Choice, NumberField, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { OPENS } from '../jobs.ts';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { duration } from '#ui/words.ts';
import { Lane, LANE } from './Lane.tsx';
import { MORE_JOBS, pollOrSleep, type PollOrSleepActions, type PollOrSleepState } from './scenario.ts';
import { ENDS, MINUTE } from './workers.ts';

type Props = PartProps<PollOrSleepState, PollOrSleepActions>;

const TOP = 24;
const ROW = 24;
/** Jobs of one time stand below one another; after so many the first row has room again. */
const ROWS = 5;
const POLLER = TOP + ROWS * ROW + 4;
const SLEEPER = POLLER + LANE + 26;
const AXIS = SLEEPER + LANE + 12;
const KEY = AXIS + 28;
/** The key takes two lines on a narrow phone. */
const HEIGHT = KEY + 40;
/** When the main action's job is due, in s after it is added. */
const ADDED_DELAY = 3;
const { actions } = pollOrSleep;
const { toX, ticks } = timeAxis(OPENS, ENDS);

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { interval, jobs, poller, sleeper } = frame.state;
  const firstPoll = toX(OPENS + interval);
  return (
    <Stage height={HEIGHT} onEmpty={(x) => act('add', delayAt(x))}>
      <StageLabel at={{ x: 0, y: 0 }}>{MAIL.delayed}, all jobs of the minute</StageLabel>
      <MemberList dataKey={MAIL.delayed} label={`${MAIL.delayed}, by score`}>
        {frame.keys.sortedSet(MAIL.delayed).map(({ member, score }, rank) => {
          const x = toX(fireTime(score));
          return (
            <Member
              key={member}
              member={member}
              score={score}
              at={{ x, y: TOP + (rank % ROWS) * ROW }}
              head={rank === 0}
            >
              <i className="dot" />
              <span className="member-mark" data-side={x < 0.8 ? 'right' : 'left'}>
                <b>{member}</b>
              </span>
            </Member>
          );
        })}
      </MemberList>
      <Lane name="polls" run={poller} jobs={jobs} top={POLLER} isTold={!guess} />
      <Handle
        label="First poll"
        text={duration(interval)}
        min={0}
        max={MINUTE}
        step={250}
        value={interval}
        x={firstPoll}
        top={POLLER + LANE}
        height={12}
        onChange={(ms) => act('poll', Math.max(ms, actions.poll.params[0].min))}
      />
      {/* Beside the grip, on the side that has room. */}
      <div
        className="stage-label"
        style={{
          top: POLLER + LANE + 4,
          [firstPoll < 0.5 ? 'left' : 'right']: `calc(${100 * Math.min(firstPoll, 1 - firstPoll)}% + 20px)`,
        }}
      >
        every {duration(interval)}
      </div>
      <Lane name="sleeps" run={sleeper} jobs={jobs} top={SLEEPER} isTold={!guess} />
      <Axis scale={toX} ticks={ticks} y={AXIS} />
      <p className="lane-key" style={{ top: KEY }}>
        <span>
          <i data-stroke="vain" /> finds nothing
        </span>
        <span>
          <i data-stroke="took" /> takes a job
        </span>
        <span>
          <i data-stroke="late" /> late
        </span>
        <span>
          <i data-stroke="told" /> hears of a new job
        </span>
      </p>
    </Stage>
  );
}

/** In how many s a job is due that is added by a tap there. */
function delayAt(x: number): number {
  const { min, max } = actions.add.params[0];
  return Math.min(Math.max(Math.round((toX.invert(x) - OPENS) / 1000) - 3, min), max);
}

function Actions({ frame, act }: Props): ReactNode {
  const isFull = frame.state.jobs.some(({ id }) => id === MORE_JOBS.at(-1));
  return (
    <Button main onClick={() => act('add', ADDED_DELAY)} disabled={isFull}>
      Add a job, due in {ADDED_DELAY} s
    </Button>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { interval, longest, marker } = frame.state;
  return (
    <>
      <NumberField
        label="poll interval, in ms"
        {...actions.poll.params[0]}
        value={interval}
        onChange={(value) => act('poll', value)}
      />
      <Select
        label="sleep at most, in s"
        options={actions.sleep.params[0].words}
        value={String(longest)}
        onChange={(value) => act('sleep', value)}
      />
      <Choice
        label="a new job wakes the sleeper"
        options={actions.marker.params[0].labels}
        value={marker}
        onChange={(value) => act('marker', value)}
      />
    </>
  );
}

export default defineFigure(pollOrSleep, {
  title: 'To poll or to sleep',
  caption:
    'Two workers wait for the same jobs; each stroke is a moment at which one asks Redis. Try this: tap the time line to add a job.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
