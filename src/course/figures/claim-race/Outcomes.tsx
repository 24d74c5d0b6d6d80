import { Verdict } from '#ui/drawing/cast/index.ts';
import { Dot, grid, Label, Lane, Path, useStage, type Rect, type Tone } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { raceInOrder, survey, type Order } from './interleavings.ts';
import { runTwice, type Race, type Turn } from './race.ts';
import { nameOf } from './scenario.ts';

/** With more orders than this, each is a dot. */
const MAX_TILES = 6;
const TOP = 68;
const MARGIN = 10;

/** The outcome of every order of commands under the race's rule. */
export function Outcomes({ race }: { readonly race: Race }): ReactNode {
  const { width, height, isNarrow } = useStage();
  const { orders, bad } = survey(race.workers.length, race.jobs)[race.rule];
  const area = { x: MARGIN, y: TOP, width: width - 2 * MARGIN, height: height - TOP - MARGIN };
  const tile = grid(area, isNarrow ? { columns: 2, rows: 3 } : { columns: 3, rows: 2 });
  const hasTiles = orders.length <= MAX_TILES;
  const tileLegend = race.rule === 'script' ? 'jobs claimed' : '○ read, ● ZREM reply';
  return (
    <>
      <Verdict
        x={MARGIN}
        y={MARGIN}
        anchor="start"
        text={`${bad.length} of ${orders.length} go wrong`}
        caption={hasTiles ? tileLegend : '× ran more than once, • ran once'}
        tone={bad.length > 0 ? 'lost' : 'success'}
      />
      {hasTiles ? (
        orders.map((order, index) => <Tile key={order.join('')} race={raceInOrder(race, order)} {...tile(index)} />)
      ) : (
        <Marks orders={orders} bad={new Set(bad)} {...area} />
      )}
    </>
  );
}

function toneOf({ reply, runs }: Turn): Tone {
  if (runs.length === 0) return 'muted';
  return reply === 0 ? 'lost' : 'success';
}

/** One race in miniature, with a row for each worker. */
function Tile({ race, ...box }: Rect & { readonly race: Race }): ReactNode {
  const tone = runTwice(race).size > 0 ? 'lost' : 'success';
  const rowY = (worker: number): number => box.y + 28 + ((box.height - 32) * (worker + 0.5)) / race.workers.length;
  const points = race.turns.map(({ worker }, nth) => ({
    x: box.x + 24 + ((box.width - 30) * (nth + 0.5)) / race.turns.length,
    y: rowY(worker),
  }));
  return (
    <>
      <Lane {...box} tone={tone} label={tone === 'lost' ? 'Charged twice' : 'Charged once'} />
      <Path d={`M${points.map(({ x, y }) => `${x},${y}`).join('L')}`} instant />
      {[...race.workers.keys()].map((worker) => (
        <Label key={worker} x={box.x + 10} y={rowY(worker) - 9} tone="ink" strong>
          {nameOf(worker)}
        </Label>
      ))}
      {race.turns.map((turn, nth) => (
        <Fragment key={points[nth]!.x}>
          {turn.command[0] === 'ZRANGEBYSCORE' ? (
            <Dot {...points[nth]!} radius={8} tone="due" hollow />
          ) : (
            <Dot {...points[nth]!} radius={11} tone={toneOf(turn)}>
              {turn.reply === 0 ? 0 : turn.runs.length}
            </Dot>
          )}
        </Fragment>
      ))}
    </>
  );
}

/** A cross for each bad order and a dot for each safe one. */
function Marks({
  orders,
  bad,
  ...area
}: Rect & { readonly orders: readonly Order[]; readonly bad: ReadonlySet<Order> }): ReactNode {
  const columns = Math.ceil(Math.sqrt((orders.length * area.width) / area.height));
  const cell = grid(area, { columns, rows: Math.ceil(orders.length / columns), gap: 0 });
  const arm = Math.min(cell(0).width, cell(0).height) / 4;
  const draw = (isBad: boolean, shape: string): string =>
    orders
      .map((order, index) => {
        const { x, y, width, height } = cell(index);
        return bad.has(order) === isBad ? `M${(x + width / 2).toFixed(1)},${(y + height / 2).toFixed(1)}${shape}` : '';
      })
      .join('');
  const side = (2 * arm).toFixed(1);
  const half = arm.toFixed(1);
  return (
    <>
      <Path
        d={draw(true, `m-${half},-${half}l${side},${side}m0,-${side}l-${side},${side}`)}
        tone="lost"
        weight={arm / 2}
        instant
      />
      <Path d={draw(false, 'h0')} tone="success" weight={2.4 * arm} instant />
    </>
  );
}
