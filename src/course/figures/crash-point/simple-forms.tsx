import { Switch } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { AFTER_CHARGE, type CrashActions, type CrashState } from './scenario.ts';

const commands = {
  ZREM: 'Remove the finished job:',
  ZADD: 'Set when the job may next be claimed:',
  ZRANGE: 'Ask which jobs are available:',
};

export const SimpleCard = defineSimpleForms<CrashState, CrashActions>({
  crash: {
    title: 'A crash during a payment',
    prompt: ({ state }) =>
      state.phase === 'ready' ? 'Press Play to see worker A crash.' : 'The job wasn’t lost, but it ran twice.',
    commands,
    play: ['try', 'lease', AFTER_CHARGE],
  },
  idempotency: {
    title: 'Can a key stop the second charge?',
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
