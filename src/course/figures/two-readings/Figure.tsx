import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { ALL_JOBS, keyOf, twoReadings, type TwoReadingsActions, type TwoReadingsState } from './scenario.ts';

function Actions({ frame: { state, keys }, act }: PartProps<TwoReadingsState, TwoReadingsActions>): ReactNode {
  const [head] = keys.sortedSet(keyOf(state.reading));
  const mustWait = head && state.reading === 'delayed' && ALL_JOBS.get(head.member)!.due > state.now;
  return (
    <Button main onClick={() => (head ? act(mustWait ? 'wait' : 'take') : act('jobs', state.size))}>
      {head ? (mustWait ? 'Wait, then take' : 'Take next') : 'Start again'}
    </Button>
  );
}

export default defineFigure(twoReadings, {
  title: 'Same jobs, different score',
  description:
    'The same emails in two columns, ordered by due time and by priority. The worker takes the smallest score either way.',
  prompt: 'Score the jobs by priority instead.',
  keyCommands: ['ZRANGE', 'ZRANGEBYSCORE', 'ZREM', 'ZPOPMIN'],
  height: HEIGHT,
  Drawing,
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
