import { Button } from '#ui/controls/index.ts';
import { Bar, inset, Item, Label, Lane, Path, Slot, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { rowsOf } from './rows.ts';
import { scoreUpdate, type Rule, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';
import './score-update.css';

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
/** Room for a note after the longest bar on phones. */
const NOTE_WIDTH = 36;

/** One leaderboard, leader first: a column on wide screens and a row on phones. */
export function Board({ frame: { state }, act, width, isNarrow, rule, box }: Props): ReactNode {
  const players = rowsOf(state, rule, width < 340);
  const header = isNarrow ? { ...inset(box, 4), width: 88 } : { ...inset(box, 6), height: 46 };
  const list = isNarrow
    ? { x: box.x + 98, y: box.y + 5, width: box.width - 104, height: box.height - 6 }
    : { x: box.x + 10, y: box.y + 64, width: box.width - 20, height: box.height - 64 };
  const barX = list.x + (isNarrow ? CROWN_WIDTH + NAME_WIDTH : 0);
  const length = scaleLinear(
    [0, Math.max(FULL, state.boards.sum[0]!.score)],
    [0, list.x + list.width - barX - (isNarrow ? NOTE_WIDTH : 0)],
  );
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
      {players.map(({ member, points, lost, write, note }, rank) => {
        const tone = toneOf(member);
        const y = list.y + (rank * list.height) / players.length;
        const bar = { x: barX, ...(isNarrow ? { y: y + 2, height: 14 } : { y: y + 20, height: 22 }) };
        const segment = (from: number, to: number): Rect => ({
          ...bar,
          x: barX + length(from),
          width: length(to - from),
        });
        const notePosition = isNarrow ? { x: barX + length(lost ?? points) + 5, y } : { x: barX, y: y + 44 };
        return (
          <Fragment key={member}>
            {write && <Lane x={list.x - 4} y={y - 2} width={list.width + 8} height={isNarrow ? 22 : 67} tone={tone} />}
            <Item x={list.x + (isNarrow || rank === 0 ? CROWN_WIDTH : 0)} y={y} tone={tone}>
              <b>
                {member}&nbsp;{points}
              </b>
            </Item>
            <Item {...segment(0, points)} tone={tone} className="solid earlier-points" />
            {write &&
              (write.isRefused ? (
                <Slot {...segment(write.from, write.to)} tone="ink" />
              ) : (
                <Bar {...segment(write.from, write.to)} tone={tone} />
              ))}
            {lost !== undefined && <Slot {...segment(points, lost)} tone="lost" />}
            {note && (
              <Label {...notePosition} tone={lost === undefined ? 'ink' : 'lost'} strong={write !== undefined}>
                {note}
              </Label>
            )}
          </Fragment>
        );
      })}
      <Path d={`M${list.x + 1},${list.y + 14}${CROWN}`} tone={toneOf(players[0]!.member)} fill="solid" weight={1} />
    </>
  );
}
