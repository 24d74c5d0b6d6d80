import type { ReactNode } from 'react';
import type { ScoredMember } from '#redis/index.ts';
import { Board, ROW, pointsAxis } from '#ui/Board.tsx';
import { Chip } from '#ui/Chip.tsx';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { BOARD } from '../players.ts';
import { POINTS, SCORES, placesOf, tiedRanks, type TiedActions } from './scenario.ts';
import './tied-ranks.css';

type Props = PartProps<null, TiedActions>;

const TOP = 24;
const SCORES_TOP = TOP + 5 * ROW + 12;
const HEIGHT = SCORES_TOP + 52;
const toX = pointsAxis(POINTS.max);
/** Round numbers are easier to tie. */
const STEP = 5;

function Drawing({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  const scores = frame.keys.sortedSet(SCORES);
  return (
    <Stage height={HEIGHT}>
      <div className="tied-heads" aria-hidden="true">
        <span>ordinal</span> <span>shared</span> <span>dense</span>
      </div>
      <Board dataKey={BOARD} members={players} top={TOP} toX={toX} placesOf={(player) => placesOf(players, player)} />
      {/* In an order that stays: what is being dragged is not taken out of the page. */}
      {players.toSorted(byName).map(({ member, score }) => (
        <Handle
          key={member}
          label={`${member}’s points`}
          text={String(score)}
          {...POINTS}
          step={STEP}
          value={score}
          x={toX(score)}
          top={TOP + (players.length - 1 - players.findIndex((player) => player.member === member)) * ROW}
          height={ROW - 16}
          onChange={(points) => act(member as keyof TiedActions, points)}
        />
      ))}
      <StageLabel at={{ x: 0, y: SCORES_TOP }}>{SCORES}: each number of points once</StageLabel>
      <MemberList dataKey={SCORES} label={`${SCORES}, by score`}>
        {scores.map(({ member, score }, index) => (
          <Member
            key={member}
            member={member}
            score={score}
            at={{ x: (scores.length - 1 - index) / players.length, y: SCORES_TOP + 22 }}
          >
            <Chip>{member}</Chip>
          </Member>
        ))}
      </MemberList>
    </Stage>
  );
}

const byName = (a: ScoredMember, b: ScoredMember): number => (a.member < b.member ? -1 : 1);

function Actions({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  const dan = players.find(({ member }) => member === 'dan')!;
  const next = players.find(({ score }) => score > dan.score);
  return (
    <Button main disabled={!next} onClick={() => act('dan', next!.score)}>
      dan catches up
    </Button>
  );
}

export default defineFigure(tiedRanks, {
  title: 'Three ways to count equals',
  caption:
    'Players with the same points, and the place that each way of counting gives them. Try this: drag the end of a player’s line.',
  height: HEIGHT,
  Drawing,
  Actions,
});
