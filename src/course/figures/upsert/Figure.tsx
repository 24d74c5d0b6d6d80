import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from '../shared/drawings/boots/layout.ts';
import { upsert, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = PartProps<UpsertState, UpsertActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('boot')}>
        Boot a server
      </Button>
      <Button disabled={state.isIdle ?? false} onClick={() => act('ask')}>
        Finish job
      </Button>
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
  title: 'A boot while a run is overdue',
  description:
    'The 21:00 `digest` is overdue, because the worker is busy with another job. A server boots and upserts the same cron schedule, which replaces that job with one for 22:00. The 21:00 run is lost.',
  prompt: 'Boot a server before the worker is free.',
  hasPlayer: true,
  keyCommands: ['ZADD', 'ZREM'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
