import { Button, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { DELAY, wakeUp } from './scenario.ts';

const PROMPT = `Add \`audit\` with a delay of ${DELAY} s.`;

export default defineFigure(wakeUp, {
  title: 'A new job for a sleeping worker',
  description:
    'On a time axis, a worker sleeps until `welcome` is due. A producer adds `audit`, which is due sooner, and it runs late. With the wake-up on, a marker travels from the producer to the worker and cuts the sleep short, so `audit` runs on time.',
  prompt: PROMPT,
  followUp: ({ state }) => state.phase === 'opening' && PROMPT,
  keyCommands: ['ZREM', 'BZPOPMIN', 'ZADD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <>
      <Button main onClick={() => act('add')}>
        Add audit
      </Button>
      <Switch checked={frame.state.hasMarker} onChange={(isOn) => act('marker', isOn ? 'on' : 'off')}>
        Wake the worker
      </Switch>
    </>
  ),
});
