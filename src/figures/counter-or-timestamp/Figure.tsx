import { Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { counterOrTimestamp } from './scenario.ts';

export default defineFigure(counterOrTimestamp, {
  title: 'Two jobs in one millisecond',
  description:
    'Two jobs arrive on a timeline of three milliseconds. Within one millisecond their timestamps tie and they run in name order. A counter keeps them in arrival order.',
  prompt: 'Use a counter instead, or drag the jobs apart.',
  keyCommands: ['INCR', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <Switch
      main
      checked={frame.state.tieBreaker === 'counter'}
      onChange={(isOn) => act('by', isOn ? 'counter' : 'timestamp')}
    >
      INCR counter
    </Switch>
  ),
});
