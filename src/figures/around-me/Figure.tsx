import type { ReactNode } from 'react';
import { Board, ROW, pointsAxis } from '#ui/Board.tsx';
import { Button, Choice, Toggle } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Stage } from '#ui/Stage.tsx';
import { numbersIn } from '#replay/index.ts';
import { BOARD } from '../players.ts';
import { aroundMe, isMissing, type AroundActions, type AroundState } from './scenario.ts';
import './around-me.css';

type Props = PartProps<AroundState, AroundActions>;

const HEIGHT = 7 * ROW;
const toX = pointsAxis(160);
const { actions } = aroundMe;

function Drawing({ frame, act }: Props): ReactNode {
  const { player, shown } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const placeOf = (name: string): number => players.length - players.findIndex(({ member }) => member === name);
  return (
    <Stage height={HEIGHT}>
      {shown.length > 0 && (
        <div className="around-range" style={{ top: (placeOf(shown[0]!) - 1) * ROW, height: shown.length * ROW }} />
      )}
      <Board
        dataKey={BOARD}
        members={players}
        top={0}
        toX={toX}
        tapOf={(name) => ({ onTap: () => act('open', name), tapLabel: 'open the page' })}
      />
      <div className="around-page">
        <b>{player}’s page</b>
        <ul>
          {shown.map((name) => (
            <li key={name} data-me={name === player || undefined}>
              {placeOf(name)} {name}
            </li>
          ))}
        </ul>
        {isMissing(frame.state) && <em>{player} is missing</em>}
      </div>
    </Stage>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const { player, scores } = frame.state;
  return (
    <>
      <Button main disabled={player === 'ann'} onClick={() => act('open', 'ann')}>
        Open ann’s page
      </Button>
      <Toggle pressed={scores} onChange={(pressed) => act('scores', pressed ? 'yes' : 'no')}>
        The player scores meanwhile
      </Toggle>
    </>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { side, way } = frame.state;
  const sides = Object.fromEntries(numbersIn(actions.side.params[0]).map((number) => [number, number]));
  return (
    <>
      <Choice
        label="On each side"
        options={sides}
        value={String(side)}
        onChange={(value) => act('side', Number(value))}
      />
      <Choice
        label="Read by"
        options={actions.way.params[0].labels}
        value={way}
        onChange={(value) => act('way', value)}
      />
    </>
  );
}

export default defineFigure(aroundMe, {
  title: 'The players around me',
  caption: 'The board, and the part of it that one player’s page shows. Try this: tap the best players.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
