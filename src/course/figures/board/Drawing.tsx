import { Arrow, Axis, Bar, Job, JOB, KeyList, Label, Path, Result } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { FadedBar } from '../shared/drawings/FadedBar.tsx';
import { POINTS, type BoardActions, type BoardState } from './scenario.ts';

const TOP = 38;
const FLOOR = 352;
const CARD = { x: 58, width: 72 };
const BARS = CARD.x + CARD.width + 10;
const BAR_HEIGHT = 28;
/** The axis ends at this many points until someone has more. */
const FULL = 115;
/** The shortest bar that has room for “1 write”, in px. */
const NOTE_WIDTH = 64;
export const HEIGHT = FLOOR + 26;

export function Drawing({ frame, act, width }: DrawingProps<BoardState, BoardActions>): ReactNode {
  const { scorer, overtaken } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const pitch = (FLOOR - TOP) / players.length;
  const y = (rank: number): number => TOP + (rank + 0.5) * pitch;
  const rankOf = (name: string): number => players.length - 1 - players.findIndex(({ member }) => member === name);
  const x = scaleLinear([0, Math.max(FULL, players.at(-1)!.score)], [BARS, width - 8]);
  const featured = scorer ?? 'eve';
  const top = rankOf(featured);
  return (
    <>
      <Result x={width / 2} y={0} anchor="middle">
        {overtaken > 0 ? `1 write, ${count(overtaken + 1, 'new rank')}` : `${featured} is ${ordinal(top + 1)}`}
      </Result>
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
          <Arrow from={{ x: 12, y: y(top) }} to={{ x: 21, y: y(top) }} tone="success" weight={2} />
        </>
      )}
      <Axis scale={x} y={FLOOR} ticks={x.ticks(3)} />
      <KeyList name={BOARD} label="Leaderboard, lowest score first" members={players}>
        {({ member, score }) => {
          const rank = rankOf(member);
          const hasScored = member === scorer;
          const bar = { y: y(rank) - BAR_HEIGHT / 2, height: BAR_HEIGHT };
          const gain = x(score - POINTS);
          return (
            <>
              <Job
                name={`${member} ${score}`}
                {...CARD}
                y={y(rank) - JOB.compactHeight / 2}
                isMarked={member === featured}
                press={{
                  label: `Award ${POINTS} points to ${member}`,
                  icon: 'add',
                  onPress: () => act('score', member),
                }}
              />
              <FadedBar x={BARS} width={x(score) - BARS} {...bar} tone={hasScored ? 'success' : 'muted'} />
              {hasScored && (
                <>
                  <Bar x={gain} width={x(score) - gain} {...bar} tone="success" />
                  <Label x={8 + (gain - BARS < NOTE_WIDTH ? x(score) : BARS)} y={y(rank) - 9} tone="ink" strong>
                    1 write{gain - BARS > 1.5 * NOTE_WIDTH && `: +${POINTS}`}
                  </Label>
                </>
              )}
              {rank > top && rank <= top + overtaken && (
                <Label x={BARS + 8} y={y(rank) - 9} tone="ink">
                  ↓ 1 rank, <b>no write</b>
                </Label>
              )}
            </>
          );
        }}
      </KeyList>
    </>
  );
}
