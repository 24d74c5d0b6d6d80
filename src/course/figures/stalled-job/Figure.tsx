import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { stalledJob, type StalledActions, type StalledState } from './scenario.ts';

type Props = PartProps<StalledState, StalledActions>;

function Actions({ act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('kill')}>
        Kill worker A
      </Button>
      <Button onClick={() => act('freeze')}>Freeze</Button>
      <Button onClick={() => act('sigterm')}>Send SIGTERM</Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { lock, interval } = stalledJob.actions;
  return (
    <>
      <Choice
        label="lockDuration"
        options={lock.params[0].labels}
        value={String(state.settings.lockDuration) as StalledActions['lock'][0]}
        onChange={(value) => act('lock', value)}
      />
      <Choice
        label="stalledInterval"
        options={interval.params[0].labels}
        value={String(state.settings.stalledInterval) as StalledActions['interval'][0]}
        onChange={(value) => act('interval', value)}
      />
    </>
  );
}

export default defineFigure(stalledJob, {
  title: 'When a worker dies',
  description:
    'A timeline of two workers, a job’s lock and the stalled checks. If worker A stops renewing the lock, a check recovers the job and worker B runs it again.',
  prompt: 'Kill worker A before it finishes.',
  followUp: ({ state }) =>
    state.settings.fault !== 'sigterm' && 'Send SIGTERM instead, so that worker A can finish first.',
  keyCommands: ['RPUSH', 'ZADD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
