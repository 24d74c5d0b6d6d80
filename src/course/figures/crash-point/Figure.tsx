import type { Frame } from '#engine/replay/index.ts';
import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { AFTER_CHARGE, crashPoint, METHOD, type CrashState } from './scenario.ts';
import { SimpleCard } from './simple-forms.tsx';

function suggestKey({ state }: Frame<CrashState>): string | false {
  if (state.charges > 1) return 'Turn on “Idempotency key” to charge only once.';
  return state.method === 'lease' && state.requests < 2 && 'Move the crash to just after the charge.';
}

export default defineFigure(crashPoint, {
  title: 'A crash during a payment',
  description:
    'A job has three steps: claim, charge and finish. Worker A crashes part of the way through, and worker B looks for a job 30 seconds later. Each charge of $40 lands beside the customer.',
  prompt: 'Crash worker A just after it takes the payment.',
  followUp: suggestKey,
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main onClick={() => act('try', state.method, state.phase === 'ready' ? AFTER_CHARGE : state.crash)}>
        Crash worker A
      </Button>
      <Switch checked={state.isIdempotent} onChange={(isOn) => act('idempotent', isOn ? 'on' : 'off')}>
        Idempotency key
      </Switch>
    </>
  ),
  Options: ({ frame: { state }, act }) => (
    <>
      <Choice label="Claim by" options={METHOD.labels} value={state.method} onChange={(name) => act('method', name)} />
      <Button onClick={() => act('next')}>Next crash point</Button>
    </>
  ),
});
