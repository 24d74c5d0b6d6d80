import { Button } from '#ui/controls/index.ts';
import { Bar, inset, Item, Label, Lane, Path, Slot, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { hourAndMinute } from '../shared/data/hours.ts';
import { unpackPoints } from './packed.ts';
import {
  bestOf,
  pointsIn,
  scoreUpdate,
  type Rule,
  type ScoreUpdateActions,
  type ScoreUpdateState,
} from './scenario.ts';

type Props = DrawingProps<ScoreUpdateState, ScoreUpdateActions> & { readonly rule: Rule; readonly box: Rect };

const COMMANDS: Readonly<Record<Rule, string>> = { last: 'ZADD', best: 'ZADD GT', sum: 'ZINCRBY', earliest: 'ZADD GT' };
export const RULES = Object.keys(COMMANDS) as Rule[];
const TONES: Readonly<Record<string, Tone>> = { ann: 'priority', bob: 'due', cat: 'arrival' };
export const toneOf = (player: string): Tone => TONES[player] ?? 'ink';

/** The points that fill a bar, unless a total goes higher. */
const FULL = 185;
const CROWN = 'v-9l3.5,4l3,-6l3,6l3.5,-4v9z';
const CROWN_WIDTH = 19;
const NAME_WIDTH = 56;

/** One leaderboard, leader first: a column on wide screens and a row on phones. */
export function Board({ frame: { state }, act, isNarrow, rule, box }: Props): ReactNode {
  const players = state.boards[rule];
  const header = isNarrow ? { ...inset(box, 4), width: 88 } : { ...inset(box, 6), height: 46 };
  const list = isNarrow
    ? { x: box.x + 98, y: box.y + 5, width: box.width - 104, height: box.height - 6 }
    : { x: box.x + 10, y: box.y + 64, width: box.width - 20, height: box.height - 64 };
  const barX = list.x + (isNarrow ? CROWN_WIDTH + NAME_WIDTH : 0);
  const length = scaleLinear([0, Math.max(FULL, state.boards.sum[0]!.score)], [0, list.x + list.width - barX]);
  return (
    <>
      <Lane {...box} />
      <Item {...header}>
        <Button aria-pressed={rule === state.rule} onClick={() => act('rule', rule)}>
          <span>
            <b>{scoreUpdate.actions.rule.params[0].labels[rule]}</b> <br />
            {COMMANDS[rule]}
          </span>
        </Button>
      </Item>
      <Path d={`M${list.x + 1},${list.y + 14}${CROWN}`} tone={toneOf(players[0]!.member)} fill="solid" weight={1} />
      {players.map(({ member, score }, rank) => {
        const points = pointsIn(score, rule);
        const best = bestOf(state, member);
        const isLost = points < best;
        const y = list.y + (rank * list.height) / players.length;
        const bar = { x: barX, ...(isNarrow ? { y: y + 2, height: 14 } : { y: y + 21, height: 26 }) };
        return (
          <Fragment key={member}>
            <Item x={list.x + (isNarrow || rank === 0 ? CROWN_WIDTH : 0)} y={y} tone={toneOf(member)}>
              <b>
                {member}&nbsp;{points}
              </b>
            </Item>
            {isLost && (
              <>
                <Slot {...bar} x={bar.x + length(points)} width={length(best - points)} tone="lost" />
                <Label x={barX + length(best) + 5} y={bar.y + bar.height / 2 - 9} tone="lost" strong>
                  was {best}
                </Label>
              </>
            )}
            {rule === 'earliest' && (
              <Label x={barX + length(points) + 5} y={bar.y + bar.height / 2 - 9}>
                {hourAndMinute(unpackPoints(score).at * 1000)}
              </Label>
            )}
            <Bar {...bar} width={length(points)} tone={toneOf(member)} />
          </Fragment>
        );
      })}
    </>
  );
}
