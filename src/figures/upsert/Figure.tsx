import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { upsert, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = PartProps<UpsertState, UpsertActions>;

function Actions({ act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('deploy')}>
        Deploy
      </Button>
      <Button onClick={() => act('boot')}>Add server</Button>
      <Button onClick={() => act('ask')}>Fetch job</Button>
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
    'Servers upsert one schedule as they boot. Each replaces the pending job, which avoids duplicates but can delete an overdue run.',
  prompt: 'Deploy four more servers.',
  keyCommands: ['ZREM', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
