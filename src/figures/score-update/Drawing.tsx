import { Arrow, Bar, Item, Job, JOB, KeyList, Label, Lane, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { hourAndMinute } from '../shared/data/hours.ts';
import { BOARD } from '../shared/data/players.ts';
import { unpackPoints } from './packed.ts';
import {
  pointsIn,
  RESULTS,
  scoreUpdate,
  type Rule,
  type ScoreUpdateActions,
  type ScoreUpdateState,
} from './scenario.ts';

type Props = DrawingProps<ScoreUpdateState, ScoreUpdateActions>;

const COMMANDS: Readonly<Record<Rule, string>> = {
  last: 'ZADD',
  best: 'ZADD GT',
  sum: 'ZINCRBY',
  earliest: 'earliest wins ties',
};
const RESULTS_TOP = 22;
const GAP = 10;
/** The points that fill a bar. */
const FULL = 185;
export const HEIGHT = { wide: 344, narrow: 456 };

export function Drawing(props: Props): ReactNode {
  const { frame, act, width, height, isNarrow } = props;
  const { written } = frame.state;
  const latest = written.at(-1)!;
  const x = scaleBand(RESULTS.keys(), [0, width]).paddingInner(0.1);
  const [columns, rows, top] = isNarrow ? [2, 2, 104] : [4, 1, 124];
  const size = { width: (width + GAP) / columns - GAP, height: (height - top + GAP) / rows - GAP };
  return (
    <>
      <Label x={0} y={0}>
        Game results, oldest first
      </Label>
      {RESULTS.map(({ player, points, at }, number) => {
        const card = { name: player, detail: points, x: x(number)!, y: RESULTS_TOP, width: x.bandwidth() };
        return (
          <Job
            key={at}
            {...card}
            look={written.includes(number) ? (number === latest ? 'filled' : undefined) : 'ghost'}
            tone={number === latest ? 'success' : 'ink'}
            press={{ label: `Write ${points} for ${player}`, onPress: () => act('write', number) }}
          />
        );
      })}
      {(Object.keys(COMMANDS) as Rule[]).map((rule, index) => {
        const box = {
          x: (index % columns) * (size.width + GAP),
          y: top + Math.floor(index / columns) * (size.height + GAP),
          ...size,
        };
        return (
          <div key={rule}>
            {index < columns && (
              <Arrow
                from={{ x: x(latest)! + x.bandwidth() / 2, y: RESULTS_TOP + JOB.height }}
                to={{ x: box.x + box.width / 2, y: top - 3 }}
                curve="vertical"
                tone="success"
              />
            )}
            <Board {...props} rule={rule} box={box} />
          </div>
        );
      })}
      <KeyList name={BOARD} label="The picked board, lowest score first" members={frame.keys.sortedSet(BOARD)} />
    </>
  );
}

function Board({ frame: { state }, act, rule, box }: Props & { readonly rule: Rule; readonly box: Rect }): ReactNode {
  const name = scoreUpdate.actions.rule.params[0].labels[rule];
  const results = state.written.map((number) => RESULTS[number]!);
  const length = scaleLinear([0, FULL], [0, box.width - 16]);
  const pitch = (box.height - JOB.height - 10) / state.boards[rule].length;
  const isPicked = rule === state.rule;
  return (
    <>
      <Lane {...box} />
      <Job
        name={name}
        detail={COMMANDS[rule]}
        {...box}
        height={JOB.height}
        look={isPicked ? 'filled' : undefined}
        press={{ label: isPicked ? `${name}, picked` : `Pick ${name}`, onPress: () => act('rule', rule) }}
      />
      {state.boards[rule].map(({ member, score }, rank) => {
        const points = pointsIn(score, rule);
        const best = Math.max(...results.filter(({ player }) => player === member).map((result) => result.points));
        const isLost = points < best;
        const highlight = member === results.at(-1)!.player ? 'success' : 'muted';
        const tone = isLost ? 'lost' : highlight;
        const y = box.y + JOB.height + 8 + rank * pitch;
        const bar = { x: box.x + 8, y: y + 20, height: pitch - 28, order: 2 };
        return (
          <Fragment key={member}>
            <Item x={bar.x} y={y} width={box.width - 10} tone={tone} order={2}>
              <b>
                {member} {points}
              </b>
              {isLost && (
                <>
                  , lost <s>{best}</s>
                </>
              )}
              {rule === 'earliest' && ` at ${hourAndMinute(unpackPoints(score).at * 1000)}`}
            </Item>
            {isLost && <Slot {...bar} width={length(best)} tone="lost" />}
            <Bar {...bar} width={length(points)} tone={tone} />
          </Fragment>
        );
      })}
    </>
  );
}
