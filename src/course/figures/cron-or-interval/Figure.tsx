import { Button, Choice, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import {
  cronOrInterval,
  hasShifted,
  nextShownRun,
  spanOf,
  type CronOrIntervalActions,
  type CronOrIntervalState,
} from './scenario.ts';

type Props = PartProps<CronOrIntervalState, CronOrIntervalActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  const { to } = spanOf(state.change);
  return (
    <>
      <Button main disabled={state.now === to} onClick={() => act('day')}>
        Next day
      </Button>
      <Button disabled={nextShownRun(state) > to} onClick={() => act('step')}>
        Next run
      </Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { change, zone } = cronOrInterval.actions;
  return (
    <>
      <Choice
        label="Clock change"
        options={change.params[0].labels}
        value={state.change}
        onChange={(value) => act('change', value)}
      />
      <Choice
        label="Cron time zone"
        options={zone.params[0].labels}
        value={state.zone}
        onChange={(value) => act('zone', value)}
      />
      <Switch checked={state.showsBackup} onChange={(isOn) => act('backup', isOn ? 'shown' : 'hidden')}>
        Show the 02:30 backup
      </Switch>
    </>
  );
}

export default defineFigure(cronOrInterval, {
  title: 'At 09:00, or every 24 hours?',
  description:
    'A timeline of the weekend when Berlin changes its clocks, with the mornings magnified. A tear early on Sunday marks the hour that is skipped or repeated. A cron job stays at 09:00, while a 24-hour interval shifts by an hour.',
  prompt: 'Go on to Sunday, when the clocks change.',
  followUp: (frame) => !hasShifted(frame) && 'Keep going until `report` runs on Sunday.',
  keyCommands: ['ZADD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  // Choosing the same clock change rewinds to its Saturday.
  startAgain: ({ state: { now, change } }) => now === spanOf(change).to && ['change', change],
  Actions,
  Options,
});
