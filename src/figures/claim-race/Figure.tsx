import { Button, Choice, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { claimRace, type RaceActions, type RaceState } from './scenario.ts';

type Props = PartProps<RaceState, RaceActions>;

const { actions } = claimRace;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('finish')}>
        Race
      </Button>
      <Button disabled={state.race.turns.length === 0} onClick={() => act('again')}>
        Clear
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

export default defineFigure(claimRace, {
  title: 'Workers race for one payment',
  description:
    'Each worker reads the due jobs, then removes them. Redis runs their commands one at a time, from top to bottom.',
  prompt: 'Run the race, or step each worker yourself.',
  keyCommands: ['ZRANGEBYSCORE', 'ZREM'],
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
