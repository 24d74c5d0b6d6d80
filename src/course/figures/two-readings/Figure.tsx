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

/** A fixed width keeps both buttons still as the first one’s label changes. */
const BUTTON = { width: '7.4em', minWidth: 0, paddingInline: 0 };

function Actions({ frame: { state, keys }, act }: PartProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const [head] = keys.sortedSet(keyOf(state.reading));
  const mustWait = head && state.reading === 'delayed' && ALL_JOBS.get(head.member)!.due > state.now;
  return (
    <>
      <Button main style={BUTTON} onClick={() => act('reading', otherReading(state.reading))}>
        {state.reading === 'delayed' ? 'Use priority' : 'Use time'}
      </Button>
      <Button onClick={() => act(mustWait ? 'wait' : 'take')}>Take next</Button>
    </>
  );
}

export default defineFigure(twoReadings, {
  title: 'Same jobs, different score',
  description:
    'Six emails stand either on a timeline, each above its due time, or in a line, each on its priority. `reset` is last on the timeline and first in the line. The worker takes the smallest score either way.',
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
