import { Button, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { backoff } from './scenario.ts';

const [DELAY] = backoff.actions.delay.params;
const [ATTEMPTS] = backoff.actions.attempts.params;

export default defineFigure(backoff, {
  title: 'The delay doubles unless you cap it',
  description:
    'A job hops along a time axis from one attempt to the next, and each hop is twice as long as the last, so it can land long after the outage has ended. With a cap, the hops stop growing and the job lands soon after the recovery.',
  prompt: 'Run the attempts, and see how late the job is.',
  followUp: ({ state }) => !state.isCapped && 'Cap the delay, so that the job notices the recovery sooner.',
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main onClick={() => act('run')}>
        Run
      </Button>
      <Switch checked={state.isCapped} onChange={(isOn) => act('cap', isOn ? 'on' : 'off')}>
        Cap the delay
      </Switch>
    </>
  ),
  Options: ({ frame: { state }, act }) => (
    <>
      <NumberField label="Base delay, in ms" {...DELAY} value={state.delay} onChange={(ms) => act('delay', ms)} />
      <NumberField
        label="Attempts without the cap"
        {...ATTEMPTS}
        value={state.attempts}
        onChange={(value) => act('attempts', value)}
      />
    </>
  ),
});
