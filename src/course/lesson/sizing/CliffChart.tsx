import { quantity } from '#lib/words.ts';
import { Label, Line, Path, Stage, useStage } from '#ui/drawing/index.ts';
import { max, range } from 'd3-array';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { loadOf } from './erlang.ts';
import { formatBeside, formatCount, formatEstimate, isBatch, waitWith, type Answer } from './estimate.ts';

interface Column {
  readonly slots: number;
  /** In seconds. */
  readonly wait: number;
}

const HEIGHT = 200;
const COLUMNS = 6;
/** How many columns come before the answer's, where there are that many. */
const BEFORE = 3;
/** The tallest bar that is drawn to scale, as a multiple of the acceptable wait. A taller one ends in a point. */
const TALLEST = 6;

/** Evenly spaced sizes, from one that can't keep up to a little more than the answer. */
function listColumns(answer: Answer): Column[] {
  const { slots, traffic } = answer;
  const step = Math.ceil((slots - Math.floor(loadOf(traffic))) / BEFORE);
  return range(-BEFORE, COLUMNS)
    .map((index) => slots + index * step)
    .filter((size) => size > 0)
    .slice(0, COLUMNS)
    .map((size) => ({ slots: size, wait: waitWith(size, answer) }));
}

const nameWait = (answer: Answer): string =>
  isBatch(answer) ? 'Time to finish' : `95th-percentile wait${answer.backlog > 0 ? ' after the backlog' : ''}`;

function describe(columns: readonly Column[], answer: Answer): string {
  const waits = columns.map(
    ({ slots, wait }) =>
      `${quantity(slots, 'job')} at a time: ${wait === Infinity ? 'keeps rising' : formatBeside(wait, answer.target)}`,
  );
  return `Chart. ${nameWait(answer)}. ${waits.join('; ')}. The ${isBatch(answer) ? 'deadline' : 'acceptable wait'} is ${formatEstimate(answer.target, 4)}.`;
}

function Bars({ columns, ...answer }: Answer & { readonly columns: readonly Column[] }): ReactNode {
  const { slots: chosen, target } = answer;
  const { width, height } = useStage();
  const sizes = columns.map(({ slots }) => slots);
  const x = scaleBand(sizes, [0, width]);
  const highest = max(columns, ({ wait }) => (wait < Infinity ? wait / target : 0))!;
  const top = Math.min(Math.max(highest * 1.15, 2), TALLEST);
  const y = scaleLinear([0, top], [height - 42, 62]).clamp(true);
  const half = Math.min(x.step() * 0.3, 24);
  const isCrowded = formatCount(sizes.at(-1)!).length * 8 > x.step();

  function drawColumn({ slots, wait }: Column, index: number): ReactNode {
    const middle = x(slots)! + x.step() / 2;
    const tone = slots < chosen ? 'lost' : slots === chosen ? 'success' : 'muted';
    const [end, point] = [y(wait / target), wait / target > top ? 8 : 0];
    const outline = `M${middle - half},${y(0)}V${end + point}L${middle},${end}L${middle + half},${end + point}V${y(0)}z`;
    // On a phone, a long label must wrap before its unit instead of inside it.
    const time = formatBeside(wait, target).replace('\u00A0', ' ');
    return (
      <Fragment key={index}>
        <Path d={outline} tone={tone} fill={slots === chosen ? 'solid' : 'tint'} instant />
        {slots <= chosen && (
          <Label x={middle} y={Math.min(end, y(1)) - 3} anchor="middle" width={x.step()} tone={tone}>
            <span className="sizing-wait">{wait === Infinity ? 'keeps rising' : time}</span>
          </Label>
        )}
        {(!isCrowded || (index - sizes.indexOf(chosen)) % 2 === 0) && (
          <Label
            x={middle}
            y={y(0) + 4}
            anchor="middle"
            tone={slots === chosen ? tone : 'muted'}
            strong={slots === chosen}
          >
            {formatCount(slots)}
          </Label>
        )}
      </Fragment>
    );
  }
  return (
    <>
      <Label x={0} y={0} tone="ink" strong>
        {nameWait(answer)}
      </Label>
      <Line from={{ x: 0, y: y(0) }} to={{ x: width, y: y(0) }} weight={1} instant />
      {columns.map(drawColumn)}
      <Line from={{ x: 0, y: y(1) }} to={{ x: width, y: y(1) }} tone="ink" weight={1} dashed instant />
      <Label x={width} y={y(1) - 39} anchor="end" tone="ink">
        {isBatch(answer) ? 'deadline' : 'acceptable'}
        <br />
        {formatEstimate(target, 4)}
      </Label>
      <Label x={width / 2} y={height - 18} anchor="middle">
        jobs at a time
      </Label>
    </>
  );
}

/** The wait at each size near the answer. Without an answer it is blank, and keeps its height. */
export function CliffChart({ answer }: { readonly answer: Answer | undefined }): ReactNode {
  const columns = answer ? listColumns(answer) : [];
  return (
    <div className="sizing-chart" {...(answer && { role: 'img', 'aria-label': describe(columns, answer) })}>
      <Stage height={HEIGHT} instant>
        {() => answer && <Bars {...answer} columns={columns} />}
      </Stage>
    </div>
  );
}
