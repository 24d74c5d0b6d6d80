import { Button, Choice, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { isOver } from './race.ts';
import { claimRace, type RaceActions, type RaceState } from './scenario.ts';
import { SimpleCard } from './simple-forms.tsx';

type Props = PartProps<RaceState, RaceActions>;

const { actions } = claimRace;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('finish')}>
        Race
      </Button>
      <Switch checked={state.race.rule !== 'ignore'} onChange={(isOn) => act('rule', isOn ? 'obey' : 'ignore')}>
        Check reply
      </Switch>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Choice
        label="Claim method"
        options={actions.rule.params[0].labels}
        value={state.race.rule}
        onChange={(value) => act('rule', value)}
      />
      <NumberField
        label="Number of workers"
        {...actions.workers.params[0]}
        value={state.race.workers.length}
        onChange={(value) => act('workers', value)}
      />
      <NumberField
        label="Number of jobs"
        {...actions.jobs.params[0]}
        value={state.race.jobs}
        onChange={(value) => act('jobs', value)}
      />
      <Button onClick={() => act('survey')}>Try every order</Button>
    </>
  );
}

function suggestCheck({ state: { race } }: Props['frame']): string | false {
  if (!isOver(race)) return 'Press Race to see how it ends.';
  return race.rule === 'ignore' && 'Turn on “Check reply”, so that only one worker runs `pay`.';
}

export default defineFigure(claimRace, {
  title: 'Workers race for one payment',
  description:
    'Two workers race for one due job. With separate commands, each reads a copy, only one ZREM returns 1, and a worker that ignores its 0 charges the customer again. With a script, the second worker finds nothing.',
  prompt: 'Run the race, or step each worker yourself.',
  followUp: suggestCheck,
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  Actions,
  Options,
});
