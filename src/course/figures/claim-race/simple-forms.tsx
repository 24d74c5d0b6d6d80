import { Button, Switch } from '#ui/controls/index.ts';
import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { isOver } from './race.ts';
import type { RaceActions, RaceState } from './scenario.ts';

export const SimpleCard = defineSimpleForms<RaceState, RaceActions>({
  reply: {
    title: 'Workers race for one payment',
    description:
      'Two workers race for one due job. Each reads a copy, but only one `ZREM` returns 1. A worker that ignores its 0 charges the customer again.',
    prompt: ({ state }) =>
      state.race.rule === 'ignore'
        ? 'Turn on “Check reply” to run the race again.'
        : 'Only the worker that removed the job ran it.',
    commands: {
      ZREM: 'Try to remove the job:',
      ZRANGEBYSCORE: 'Ask which jobs are due:',
      ZRANGE: 'List the waiting jobs:',
    },
    Control({ frame: { state }, act }) {
      function raceAgain(isChecking: boolean): void {
        act('rule', isChecking ? 'obey' : 'ignore');
        act('finish');
      }
      return (
        <Switch main checked={state.race.rule !== 'ignore'} onChange={raceAgain}>
          Check reply
        </Switch>
      );
    },
  },
  script: {
    title: 'One script claims the job',
    description:
      'Two workers race for one due job. A script reads and removes it in one step, so the second worker finds nothing.',
    prompt: ({ state }) => (isOver(state.race) ? 'Only one worker ever saw `pay`.' : 'Run the race.'),
    commands: { EVAL: 'Read and remove the due jobs:', ZRANGE: 'List the waiting jobs:' },
    Control: ({ act }) => (
      <Button main onClick={() => act('finish')}>
        Race
      </Button>
    ),
  },
});
