import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { twoReadings } from './scenario.ts';

export default defineFigure(twoReadings, {
  title: 'Same jobs, different score',
  description:
    'The same emails in two columns, ordered by due time and by priority. The worker takes the smallest score either way.',
  prompt: 'Score the jobs by priority instead.',
  keyCommands: ['ZRANGE', 'ZRANGEBYSCORE', 'ZREM', 'ZPOPMIN'],
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <>
      <Switch
        main
        checked={frame.state.reading === 'prioritized'}
        onChange={(isOn) => act('reading', isOn ? 'prioritized' : 'delayed')}
      >
        Score by priority
      </Switch>
      <Button onClick={() => act('take')}>Take next</Button>
    </>
  ),
  Options: ({ frame, act }) => (
    <Choice
      label="Jobs"
      options={twoReadings.actions.jobs.params[0].labels}
      value={frame.state.size}
      onChange={(size) => act('jobs', size)}
    />
  ),
});
