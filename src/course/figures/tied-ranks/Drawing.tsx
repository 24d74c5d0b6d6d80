import type { ScoredMember } from '#engine/redis/index.ts';
import { Ground, over, Player, playerColour, useLanded, Verdict, type Route } from '#ui/drawing/cast/index.ts';
import { DragInput, Item, KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, useState, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { MAKE_ROOM, OVERTAKE, ScoreBar } from '../shared/drawings/ScoreBar.tsx';
import { byName } from '../shared/drawings/standings.ts';
import { usePhases } from '../shared/drawings/use-phases.ts';
import { describeRanks, POINTS, ranksOf, SCORES, type PLAYERS, type TiedActions, type TiedState } from './scenario.ts';
import './tied-ranks.css';

export const HEIGHT = { wide: 424, narrow: 424 };
/** `top` is the top of the tallest possible podium, with room above it for one player to leap over another. */
const WIDE = { margin: 20, top: 136, scale: 1.02 };
const NARROW = { margin: 8, top: 124, scale: 0.88 };
const ROW = { height: 56, label: 7, cell: 27 };
/** The height of a podium for no points, which still has room for its score. */
const BASE = 26;
const BANNER = { height: 24, margin: 8 };
const LEAP_MS = 900;
const METHODS = [
  { method: 'ordinal', name: 'Ordinal', rule: 'read in reverse, so ties go Z to A' },
  { method: 'shared', name: 'Shared', rule: 'a tie skips the next ranks' },
  { method: 'dense', name: 'Dense', rule: 'a tie leaves no gap' },
] as const;
const OR = new Intl.ListFormat('en-GB', { type: 'disjunction' });

/** Groups neighbours who have the same score. */
function groupTies(players: readonly ScoredMember[]): ScoredMember[][] {
  const starts = [...players.keys()].filter((index) => players[index]!.score !== players[index - 1]?.score);
  return starts.map((start, index) => players.slice(start, starts[index + 1]));
}

/**
 * Five players stand on their points. One podium rises until it is level with another, and its player leaps over the
 * others to a new position. A banner joins each tie, and the rows below give one player three ranks in their colour.
 */
export function Drawing({ frame, act, width, height, isNarrow }: DrawingProps<TiedState, TiedActions>): ReactNode {
  const [sorted, settled] = usePhases(frame);
  // Nobody changes columns during a drag, so that the dragged player stays under the pointer.
  const [heldOrder, setHeldOrder] = useState<readonly string[]>();
  const order =
    heldOrder ??
    sorted.keys
      .sortedSet(BOARD)
      .map(({ member }) => member)
      .toReversed();
  const isSwapping = useLanded(order.join()) !== order.join();
  const isSettled = heldOrder !== undefined || (settled === frame && !isSwapping);
  const players = frame.keys.sortedSet(BOARD);
  const counted = settled.keys.sortedSet(BOARD);
  const columns = order.map((name) => counted.find(({ member }) => member === name)!);
  const { featured } = settled.state;
  const answers = new Set(Object.values(ranksOf(counted, columns[order.indexOf(featured)]!)).map(ordinal));

  const { margin, top, scale } = isNarrow ? NARROW : WIDE;
  const floor = height - METHODS.length * ROW.height - 8;
  const x = scaleBand(order, [margin, width - margin]).paddingInner(0.07);
  const y = scaleLinear([POINTS.min, POINTS.max], [floor - BASE, top]);
  const leap: Route = (from, to) => (from.x === to.x ? [from, to] : over(top / 2 + 4)(from, to));
  const banner = floor - BANNER.height - BANNER.margin;
  const span = (group: readonly ScoredMember[], inset = 0): { x: number; width: number } => ({
    x: x(group[0]!.member)! + inset,
    width: x.bandwidth() + (group.length - 1) * x.step() - 2 * inset,
  });
  return (
    <>
      <Ground y={floor} />
      {isSettled && (
        <Verdict x={width / 2} y={8} anchor="middle" tone="ink" text={`${featured} is ${OR.format(answers)}`} />
      )}
      {byName(players).map(({ member, score }) => {
        const hasMoved = member === frame.state.moved;
        const move = {
          ...(hasMoved ? OVERTAKE : MAKE_ROOM),
          ...(isSwapping && { ms: LEAP_MS }),
          instant: heldOrder !== undefined,
        };
        return (
          <Fragment key={member}>
            <ScoreBar
              player={member}
              move={move}
              {...span([{ member, score }])}
              y={y(score)}
              height={floor - y(score)}
              isPodium
              isFaded={member !== featured && !hasMoved}
            >
              <b className="score-note">{isNarrow ? score : count(score, 'point')}</b>
            </ScoreBar>
            <Player
              name={member}
              x={x(member)! + x.bandwidth() / 2}
              y={y(score)}
              scale={scale}
              move={hasMoved ? { ...move, route: leap } : move}
              mood={member === featured && answers.size > 1 ? (answers.size > 2 ? 'unhappy' : 'glum') : 'calm'}
              isMarked={member === featured}
            >
              <DragInput
                label={`${member}’s points`}
                text={count(score, 'point')}
                {...POINTS}
                step={5}
                value={score}
                scale={y}
                axis="y"
                onChange={(points) => act(member as keyof typeof PLAYERS, points)}
                onDraggingChange={(isDragging) => setHeldOrder(isDragging ? order : undefined)}
              />
            </Player>
          </Fragment>
        );
      })}
      <div aria-hidden="true">
        {groupTies(columns)
          .filter((group) => isSettled && group.length > 1 && y(group[0]!.score) + BASE <= banner)
          .map((group) => (
            <Item
              key={group[0]!.member}
              {...span(group, x.bandwidth() / 5)}
              y={banner}
              height={BANNER.height}
              className="tie-banner"
              instant
            >
              <b>tied on {group[0]!.score}</b>
            </Item>
          ))}
      </div>
      {METHODS.map(({ method, name, rule }, row) => (
        <Fragment key={method}>
          <Label x={margin} y={floor + row * ROW.height + ROW.label} tone="ink">
            <b>{name}:</b> {rule}
          </Label>
          {(method === 'ordinal' || isSwapping ? columns.map((player) => [player]) : groupTies(columns)).map(
            (group) => {
              const isFeatured = group.some(({ member }) => member === featured);
              return (
                <Item
                  key={group[0]!.member}
                  {...span(group)}
                  y={floor + row * ROW.height + ROW.cell}
                  height={ROW.height - ROW.cell}
                  className="rank-cell"
                  instant
                >
                  {!isSwapping && (
                    <b
                      aria-hidden="true"
                      {...(isFeatured && { className: 'is-featured', style: { background: playerColour(featured) } })}
                    >
                      {ordinal(ranksOf(counted, group[0]!)[method])}
                    </b>
                  )}
                </Item>
              );
            },
          )}
        </Fragment>
      ))}
      <KeyList
        name={BOARD}
        label="Leaderboard, lowest score first"
        members={players}
        describe={(player) => `${count(player.score, 'point')}, ${describeRanks(ranksOf(players, player))}`}
      />
      <KeyList name={SCORES} label="Distinct scores" members={frame.keys.sortedSet(SCORES)} />
    </>
  );
}
