import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import {
  ALL_JOBS,
  keyOf,
  otherReading,
  twoReadings,
  type TwoReadingsActions,
  type TwoReadingsState,
} from './scenario.ts';

/** A fixed width keeps both buttons still as their labels and roles change. */
const BUTTON = { width: '7.4em', minWidth: 0, paddingInline: 0 };

function Actions({ frame: { state, keys }, act }: PartProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const [head] = keys.sortedSet(keyOf(state.reading));
  const mustWait = head && state.reading === 'delayed' && ALL_JOBS.get(head.member)!.due > state.now;
  // The prompt asks for a new score first. After that, the next thing to do is to take a job.
  const isUntouched = state.reading === 'delayed' && state.taken.length === 0;
  return (
    <>
      <Button main={isUntouched} style={BUTTON} onClick={() => act('reading', otherReading(state.reading))}>
        {state.reading === 'delayed' ? 'Use priority' : 'Use time'}
      </Button>
      <Button main={!isUntouched} style={BUTTON} onClick={() => act(mustWait ? 'wait' : 'take')}>
        Take next
      </Button>
    </>
  );
}

export default defineFigure(twoReadings, {
  title: 'Same jobs, different score',
  description:
    'The same emails in two columns, ordered by due time and by priority, with a line between each email’s two positions. `reset` is last in one and first in the other. The worker takes the smallest score either way.',
  prompt: 'Use priority as the score instead.',
  keyCommands: ['ZRANGE', 'ZRANGEBYSCORE', 'ZREM', 'ZPOPMIN'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state, keys }) => keys.sortedSet(keyOf(state.reading)).length === 0 && ['jobs', state.size],
  Actions,
  Options: ({ frame, act }) => (
    <Choice
      label="Jobs"
      options={twoReadings.actions.jobs.params[0].labels}
      value={frame.state.size}
      onChange={(size) => act('jobs', size)}
    />
  ),
});
