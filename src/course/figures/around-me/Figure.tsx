import { Button, Choice, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { aroundMe, type AroundActions, type AroundState } from './scenario.ts';

type Props = PartProps<AroundState, AroundActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  const other = state.player === 'ann' ? 'dan' : 'ann';
  return (
    <>
      <Button main onClick={() => act('open', other)}>
        View {other}
      </Button>
      <Switch checked={state.way !== 'plain'} onChange={(isOn) => act('way', isOn ? 'clamped' : 'plain')}>
        Clamp
      </Switch>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { way, side } = aroundMe.actions;
  return (
    <>
      <Choice label="Query" options={way.params[0].labels} value={state.way} onChange={(value) => act('way', value)} />
      <Switch checked={state.scores} onChange={(isOn) => act('scores', isOn ? 'yes' : 'no')}>
        Change score between reads
      </Switch>
      <NumberField
        label="Players on each side"
        {...side.params[0]}
        value={state.side}
        onChange={(value) => act('side', value)}
      />
    </>
  );
}

function suggestClamp({ state: { way, rank, side } }: Props['frame']): string | false {
  const isNearTop = rank < side;
  if (way === 'plain')
    return isNearTop ? 'Turn on “Clamp” to fix this page.' : 'View `ann`, who is at the top of the board.';
  return !isNearTop && 'Turn “Clamp” off, and view `ann` to see what it fixes.';
}

export default defineFigure(aroundMe, {
  title: 'The players around me',
  description:
    'A window on the leaderboard fills a player’s page. Near the top, its start index is negative and wraps to the end of the board.',
  followUp: suggestClamp,
  keyCommands: ['ZREVRANK', 'ZRANGE'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
