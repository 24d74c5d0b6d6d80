import { Button, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { crashPoint } from './scenario.ts';

export default defineFigure(crashPoint, {
  title: 'A crash during a payment',
  description:
    'A job has three steps: claim, charge and finish. Worker A crashes at the point you choose, and worker B looks for a job 30 seconds later. A grid records the outcome for each way to claim and each crash point.',
  prompt: 'Try the next crash point, or tap any “?”.',
  hasPlayer: true,
  height: HEIGHT,
  Drawing,
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main onClick={() => act('next')}>
        Try next
      </Button>
      <Switch checked={state.isIdempotent} onChange={(isOn) => act('idempotent', isOn ? 'on' : 'off')}>
        Idempotent
      </Switch>
    </>
  ),
});
