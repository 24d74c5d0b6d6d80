import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { FLEET, isComparing, upsert, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = PartProps<UpsertState, UpsertActions>;

function Actions({ frame: { state }, act, isMidway }: Props): ReactNode {
  const isFirst = !isMidway && isComparing(state) && state.history.length < FLEET;
  return (
    <>
      <Button main onClick={() => act(isFirst ? 'fleet' : 'deploy')}>
        Deploy
      </Button>
      <Button onClick={() => act('boot')}>Boot one</Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Choice
        label="Schedule"
        options={upsert.actions.code.params[0].labels}
        value={state.code}
        onChange={(code) => act('code', code)}
      />
      <Switch checked={state.isPaused} onChange={(isOn) => act('pause', isOn ? 'paused' : 'running')}>
        Queue paused
      </Switch>
    </>
  );
}

export default defineFigure(upsert, {
  title: 'Each boot replaces the job',
  description:
    'Five servers declare one schedule as they boot. Plain adds would leave five jobs, while each upsert replaces the pending job and leaves one. A boot after the due time deletes the overdue run.',
  prompt: 'Deploy, then deploy again to pass 21:00.',
  isIntroducing: ({ state }) => isComparing(state),
  hasPlayer: true,
  keyCommands: ['ZREM', 'ZADD'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
