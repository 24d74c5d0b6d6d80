import { Ground, JOB_SIZE, labelSize, Player, Verdict, type Move } from '#ui/drawing/cast/index.ts';
import { Arrow, Axis, JobButton, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { MAKE_ROOM, OVERTAKE, ScoreBar } from '../shared/drawings/ScoreBar.tsx';
import { byName, rankIn } from '../shared/drawings/standings.ts';
import { usePhases } from '../shared/drawings/use-phases.ts';
import { POINTS, type BoardActions, type BoardState } from './scenario.ts';
import './board.css';

export const HEIGHT = { wide: 424, narrow: 378 };
/** Where the rows, the arrow, the players and the bars start, and the room after the longest bar, in px. */
const WIDE = { top: 66, arrow: 18, names: 78, bars: 182, margin: 16, maxScale: 1 };
const NARROW = { top: 58, arrow: 7, names: 56, bars: 134, margin: 6, maxScale: 0.78 };
const FLOOR_HEIGHT = 30;
/** The axis ends at this many points until someone has more. */
const FULL = 108;
/** The shortest bars that have room for a whole note and for its last two words, in em. */
const NOTE = { whole: 10.5, short: 5 };
/** In ms. The bar grows quickly, because Redis updates a score and its rank in one step. */
const DURATION = { grow: 400, sort: 700 };

/**
 * Each row has a rank, a player and a grey bar of points. The written bar takes its player's colour, grows and moves up.
 * Only then do the faces change, and each bar that was passed says that it got a new rank without a write.
 */
export function Drawing({ frame, act, width, height, isNarrow }: DrawingProps<BoardState, BoardActions>): ReactNode {
  const [sorted, settled] = usePhases(frame);
  const { scorer, overtaken } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const { top, arrow, names, bars, margin, maxScale } = isNarrow ? NARROW : WIDE;
  const floor = height - FLOOR_HEIGHT;
  const pitch = (floor - top - 4) / players.length;
  const scale = Math.min((pitch - 6) / JOB_SIZE.height, maxScale);
  const x = scaleLinear([0, Math.max(FULL, players.at(-1)!.score)], [0, width - bars - margin]);
  const y = (rank: number): number => top + (rank + 0.5) * pitch;
  const featured = scorer ?? 'eve';
  const reached = rankIn(players, featured);
  const verdict =
    overtaken > 0 ? `1 write, ${count(overtaken + 1, 'new rank')}` : `${featured} is ${ordinal(reached + 1)}`;
  const isSettled = settled === frame;
  return (
    <>
      <Ground y={floor} />
      <Axis scale={x.copy().range([bars, width - margin])} y={floor} ticks={x.ticks(3)} />
      {isSettled ? (
        <Verdict
          x={width / 2}
          y={8}
          anchor="middle"
          tone="ink"
          text={verdict}
          caption="The sorted set stores points, not ranks"
        />
      ) : (
        <p className="visually-hidden">{verdict}</p>
      )}
      {[...players.keys()].map((rank) => (
        <Label key={rank} x={names - 6} y={y(rank) - 9} anchor="end" tone="ink" strong isSilent>
          {ordinal(rank + 1)}
        </Label>
      ))}
      {overtaken > 0 && sorted === frame && (
        <>
          <Path
            d={`M${arrow + 16},${y(reached + overtaken)}h-6q-10,0 -10,-10V${y(reached) + 10}q0,-10 10,-10`}
            tone="ink"
            weight={2.2}
          />
          <Arrow
            from={{ x: arrow + 10, y: y(reached) }}
            to={{ x: arrow + 18, y: y(reached) }}
            tone="ink"
            weight={2.2}
          />
        </>
      )}
      {byName(players).map(({ member, score }) => {
        const rank = rankIn(sorted.keys.sortedSet(BOARD), member);
        const hasScored = member === scorer;
        const isPassed = isSettled && rank > reached && rank <= reached + overtaken;
        const move: Move = {
          ...(hasScored ? OVERTAKE : MAKE_ROOM),
          ms: sorted === frame ? DURATION.sort : DURATION.grow,
        };
        const before = hasScored ? score - POINTS : score;
        const room = x(before) / labelSize(isNarrow);
        return (
          <Fragment key={member}>
            <ScoreBar
              player={member}
              move={move}
              x={bars}
              y={y(rank) - pitch * 0.33}
              width={x(score)}
              height={pitch * 0.66}
              isFaded={!hasScored}
            >
              {(hasScored || isPassed) && room > NOTE.short && (
                <span className="score-note">
                  {room > NOTE.whole &&
                    (hasScored ? `${before} + ${POINTS}, ` : `${ordinal(rank)} → ${ordinal(rank + 1)}, `)}
                  <b>{hasScored ? '1 write' : 'no write'}</b>
                </span>
              )}
              {hasScored && (
                <b className="score-gain" style={{ left: x(before) }}>
                  {x(score) > 2 * labelSize(isNarrow) && `+${POINTS}`}
                </b>
              )}
            </ScoreBar>
            <Player
              name={member}
              detail={score}
              side="right"
              x={names + (scale * JOB_SIZE.width) / 2}
              y={y(rank) + (scale * JOB_SIZE.height) / 2}
              scale={scale}
              move={move}
              mood={isPassed ? 'unhappy' : hasScored && isSettled ? 'happy' : 'calm'}
            >
              <JobButton
                label={`Award ${POINTS} points to ${member}`}
                icon="add"
                onPress={() => act('score', member)}
              />
            </Player>
          </Fragment>
        );
      })}
      <KeyList
        name={BOARD}
        label="Leaderboard, lowest score first"
        members={players}
        describe={({ member, score }) => `${count(score, 'point')}, ${ordinal(rankIn(players, member) + 1)}`}
      />
    </>
  );
}
