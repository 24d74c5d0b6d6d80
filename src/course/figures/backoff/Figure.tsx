import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { backoff } from './scenario.ts';

const [DELAY] = backoff.actions.delay.params;
const [ATTEMPTS] = backoff.actions.attempts.params;

export default defineFigure(backoff, {
  title: 'Each delay is twice the last',
  description:
    'A job hops along a time axis from one retry to the next, and each hop is twice as long as the last. The final retry can run long after the outage has ended.',
  prompt: 'Run the retries, then drag the outage.',
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main onClick={() => act('run')}>
        Run
      </Button>
      <Button disabled={state.attempts === ATTEMPTS.max} onClick={() => act('attempts', state.attempts + 1)}>
        Add attempt
      </Button>
    </>
  ),
  Options: ({ frame: { state }, act }) => (
    <>
      <NumberField label="Base delay, in ms" {...DELAY} value={state.delay} onChange={(ms) => act('delay', ms)} />
      <NumberField label="Attempts" {...ATTEMPTS} value={state.attempts} onChange={(value) => act('attempts', value)} />
    </>
  ),
});
