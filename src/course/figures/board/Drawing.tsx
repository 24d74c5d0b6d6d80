import { Actor, Arrow, Bar, Item, Job, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { POINTS, type BoardActions, type BoardState } from './scenario.ts';

const TOP = 68;
const CARD = { x: 58, width: 56, height: 30 };
const BARS = CARD.x + CARD.width + 8;
export const HEIGHT = 356;

export function Drawing({ frame, act, width, isNarrow }: DrawingProps<BoardState, BoardActions>): ReactNode {
  const { scorer, overtaken } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const pitch = (HEIGHT - TOP) / players.length;
  const y = (rank: number): number => TOP + (rank + 0.5) * pitch;
  const rankOf = (name: string): number => players.length - 1 - players.findIndex(({ member }) => member === name);
  const length = scaleLinear([0, Math.max(100, players.at(-1)!.score)], [0, width - BARS - (isNarrow ? 70 : 170)]);
  const viewer = scorer ?? 'eve';
  const top = rankOf(viewer);
  const actor = { y: 0, width: width / 2 - 4, height: 56 };
  return (
    <>
      <Actor
        kind="server"
        name="Game server"
        status={scorer ? 'wrote 1 score' : 'writes scores'}
        tone={scorer ? 'success' : undefined}
        x={0}
        {...actor}
      />
      <Actor
        kind="user"
        name={`${viewer} is ${ordinal(top + 1)}`}
        status={overtaken > 0 ? `passed ${count(overtaken, 'player')}` : 'read on demand'}
        tone={overtaken > 0 ? 'arrival' : undefined}
        x={width / 2 + 4}
        {...actor}
      />
      {[...players.keys()].map((rank) => (
        <Label key={rank} x={CARD.x - 8} y={y(rank) - 9} anchor="end" strong>
          {ordinal(rank + 1)}
        </Label>
      ))}
      {overtaken > 0 && (
        <>
          <Path
            d={`M20,${y(top + overtaken)}H12q-10,0 -10,-10V${y(top) + 10}q0,-10 10,-10`}
            tone="success"
            weight={2}
          />
          <Arrow from={{ x: 12, y: y(top) }} to={{ x: 22, y: y(top) }} tone="success" weight={2} />
        </>
      )}
      <KeyList name={BOARD} label="Leaderboard, lowest score first" members={players}>
        {({ member, score }) => {
          const rank = rankOf(member);
          const hasScored = member === scorer;
          const isOvertaken = rank > top && rank <= top + overtaken;
          const before = length(hasScored ? score - POINTS : score);
          const bar = { y: y(rank) - 11, height: 22 };
          return (
            <>
              <Job
                name={member}
                {...CARD}
                y={y(rank) - CARD.height / 2}
                tone={hasScored ? 'success' : 'ink'}
                look={hasScored ? 'filled' : undefined}
                press={{
                  label: `Award ${POINTS} points to ${member}`,
                  icon: 'add',
                  onPress: () => act('score', member),
                }}
              />
              <Bar x={BARS} width={before} {...bar} tone={hasScored ? 'success' : 'muted'} />
              {hasScored && (
                <Bar
                  x={BARS + before + 2}
                  width={Math.max(length(POINTS) - 2, 1)}
                  {...bar}
                  from={{ x: BARS, y: 20 }}
                  tone="success"
                />
              )}
              <Item x={BARS + length(score) + 6} y={y(rank) - 9} tone="ink">
                <b>{score}</b>
              </Item>
              {hasScored && (
                <Label x={width} y={y(rank) - 9} anchor="end" tone="success" strong>
                  +{POINTS}
                  {!isNarrow && ', the only write'}
                </Label>
              )}
              {isOvertaken && (
                <Label x={width} y={y(rank) - 9} anchor="end" tone="arrival" strong>
                  ↓ 1{!isNarrow && ' rank, no write'}
                </Label>
              )}
            </>
          );
        }}
      </KeyList>
    </>
  );
}
