import { Bar, grid, inset, Item, Label, Lane, Path, Slot, type Rect } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { FadedBar } from '../shared/drawings/FadedBar.tsx';
import { unpackPoints } from './packed.ts';
import { bestOf, pointsIn, type Rule, type ScoreUpdateState } from './scenario.ts';
import type { Write } from './write.ts';
import './score-update.css';

interface BoardProps {
  readonly state: ScoreUpdateState;
  readonly rule: Rule;
  readonly box: Rect;
  /** Maps points to the top of their bar. */
  readonly y: (points: number) => number;
  readonly write: Write | undefined;
}

const HEADINGS: Readonly<Record<Rule, readonly [keeps: string, command: string]>> = {
  last: ['Latest', 'ZADD'],
  best: ['Best', 'ZADD GT'],
  sum: ['Total', 'ZINCRBY'],
  earliest: ['Best + time', 'ZADD GT'],
};
/** 18 px wide, drawn from the middle of its base. */
const CROWN = 'h-9v-12l5,5l4,-8l4,8l5,-5v12z';

/** Why the leader is ahead of a runner-up with the same points. */
function describeTie({ boards }: ScoreUpdateState, rule: Rule): string | undefined {
  const [first, second] = boards[rule];
  if (rule === 'sum' || pointsIn(first!.score, rule) !== pointsIn(second!.score, rule)) return undefined;
  if (rule !== 'earliest') return 'Tied, so Z to A';
  return `${first!.member} was ${(unpackPoints(second!.score).at - unpackPoints(first!.score).at) / 60} min earlier`;
}

/** One leaderboard as a bar for each player, leader first. The one that the reader picked is outlined. */
export function Board({ state, rule, box, y, write }: BoardProps): ReactNode {
  const players = state.boards[rule];
  const [keeps, command] = HEADINGS[rule];
  const middle = box.x + box.width / 2;
  const column = grid(inset(box, box.width * 0.05), { columns: players.length, gap: box.width * 0.05 });
  const span = (rank: number, from: number, to: number): Rect => ({
    ...column(rank),
    y: y(to),
    height: y(from) - y(to),
  });
  const leader = players[0]!;
  const crownAt = Math.max(pointsIn(leader.score, rule), bestOf(state, leader.member));
  return (
    <>
      <Lane {...box} />
      {rule === state.rule && <Lane {...box} outlined />}
      <Label x={middle} y={box.y + 8} anchor="middle" tone="ink">
        <b>{keeps}</b>
        <br />
        <code>{command}</code>
      </Label>
      <Label x={middle} y={box.y + 72} width={box.width - 8} anchor="middle" tone="arrival" strong>
        {describeTie(state, rule)}
      </Label>
      {players.map(({ member, score }, rank) => {
        const points = pointsIn(score, rule);
        const record = bestOf(state, member);
        const own = write?.player === member ? write : undefined;
        const { x, width } = column(rank);
        return (
          <Fragment key={member}>
            <FadedBar {...span(rank, 0, points)} tone={own?.isIgnored ? 'success' : 'muted'} />
            {own && !own.isIgnored && <Bar {...span(rank, own.from, own.to)} tone="ink" />}
            {own?.isIgnored && <Slot {...span(rank, own.from, own.to)} tone="ink" />}
            {points < record && (
              <>
                <FadedBar {...span(rank, points, record)} tone="lost" />
                <Slot {...span(rank, points, record)} tone="lost" />
              </>
            )}
            <Item x={x} y={y(0) + 4} width={width} tone={own ? 'ink' : 'muted'} className="bar-name">
              <b>{member}</b>
              <br />
              {points}
            </Item>
          </Fragment>
        );
      })}
      <Path d={`M${column(0).x + column(0).width / 2},${y(crownAt) - 5}${CROWN}`} tone="ink" fill="solid" weight={1} />
    </>
  );
}
