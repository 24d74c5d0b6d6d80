import { Button, Switch } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { AFTER_CHARGE, type CrashActions, type CrashState } from './scenario.ts';

const commands = {
  ZREM: 'Remove the finished job:',
  ZADD: 'Set the time from which a worker may take the job:',
  ZRANGE: 'Ask which jobs are available:',
};

export const SimpleCard = defineSimpleForms<CrashState, CrashActions>({
  crash: {
    title: 'A crash during a payment',
    prompt: ({ state }) =>
      state.phase === 'ready'
        ? 'Crash worker A just after it takes the payment.'
        : 'The job wasn’t lost, but it ran twice.',
    commands,
    Control: ({ act }) => (
      <Button main onClick={() => act('try', 'lease', AFTER_CHARGE)}>
        Crash worker A
      </Button>
    ),
  },
  idempotency: {
    title: 'The same crash, with a key',
    prompt: ({ state }) =>
      state.isIdempotent ? 'The job still ran twice, but the customer paid once.' : 'Turn on the idempotency key.',
    commands,
    Control: ({ frame: { state }, act }) => (
      <Switch main checked={state.isIdempotent} onChange={(isOn) => act('idempotent', isOn ? 'on' : 'off')}>
        Idempotency key
      </Switch>
    ),
  },
});
