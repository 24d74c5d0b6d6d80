import { Button, Choice, NumberField, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { FIRST_INTERVAL, MORE_JOBS, pollOrSleep, type PollOrSleepActions, type PollOrSleepState } from './scenario.ts';

type Props = PartProps<PollOrSleepState, PollOrSleepActions>;

const { actions } = pollOrSleep;
/** The intervals that the buttons step through, in ms. Each divides a minute, so every job runs on the axis. */
const INTERVALS = [100, 1_000, 10_000, 30_000];
/** The delays of the reader’s jobs, in seconds. */
const DELAYS = [3, 11, 50, 2];

function Actions({ frame: { state }, act }: Props): ReactNode {
  const slower = INTERVALS.find((ms) => ms > state.interval);
  const faster = INTERVALS.findLast((ms) => ms < state.interval);
  return (
    <>
      <Button main disabled={!slower} onClick={() => act('watch', slower!)}>
        Poll less
      </Button>
      <Button disabled={!faster} onClick={() => act('watch', faster!)}>
        Poll more
      </Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const delay = DELAYS[MORE_JOBS.findIndex((name) => state.jobs.every(({ id }) => id !== name))];
  return (
    <>
      <Choice
        label="New jobs wake the worker"
        options={actions.marker.params[0].labels}
        value={state.marker}
        onChange={(value) => act('marker', value)}
      />
      <Button disabled={!delay} onClick={() => act('add', delay!)}>
        Add a job
      </Button>
      <NumberField
        label="Poll interval, in ms"
        {...actions.poll.params[0]}
        value={state.interval}
        onChange={(value) => act('poll', value)}
      />
      <Select
        label="Longest sleep, in seconds"
        options={actions.sleep.params[0].words}
        value={String(state.longest)}
        onChange={(value) => act('sleep', value)}
      />
    </>
  );
}

export default defineFigure(pollOrSleep, {
  title: 'Polling versus sleeping',
  description:
    'Two workers handle the same jobs for one minute. One polls at a fixed interval; the other sleeps until the head is due. Under each worker’s timeline, an arc is a sleep and a dot is a Redis call. A red bar runs from a job’s due time to the check that finds it.',
  prompt: 'Poll less often. What happens to the jobs?',
  keyCommands: ['BZPOPMIN', 'ZREM'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.interval >= INTERVALS.at(-1)! && ['watch', FIRST_INTERVAL],
  Actions,
  Options,
});
