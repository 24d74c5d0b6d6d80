import { Customer, Machine, Nameplate, Sprite, Trace, Tray, useLanded } from '#ui/drawing/cast/index.ts';
import { Bar, Label, Slot, useStage } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import type { SweepState } from './scenario.ts';

export const CLIENTS_HEIGHT = 114;
/** The time between sweeps, as a share of the time it takes to move every job. */
const GAP = 1 / 9;

interface ClientsProps {
  readonly state: SweepState;
  /** How many jobs there are, and how many of them will have moved after the last sweep. */
  readonly total: number;
  readonly movable: number;
}

const describe = ({ held: isBusy, sweptTotals: { length } }: SweepState): string =>
  isBusy ? 'are blocked' : length > 0 ? 'get their turn' : 'will have to wait';

/** Redis's time. Each sweep is a bar as long as its batch, and another client waits until the gap after it. */
export function Clients(props: ClientsProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  const { state, total, movable } = useLanded(props, String(props.state.sweptTotals.length));
  const { sweptTotals, limit, batch, held } = state;
  const inset = isNarrow ? 4 : 7;
  const top = height - CLIENTS_HEIGHT;
  const redis = { x: inset + (isNarrow ? 30 : 52), y: height - inset - 38 };
  const bar = { y: height - inset - 36, height: 12 };

  const finished = [...new Set(sweptTotals)].filter((moved) => moved > 0);
  const planned = range(finished.at(-1) ?? 0, movable, limit).map((moved) => Math.min(moved + limit, movable));
  const ends = [...finished, ...planned];
  const x = scaleLinear([0, total * (1 + 3 * GAP)], [2 * redis.x, width - 2 * inset]);
  const gap = x(total * GAP) - x(0);
  const sweeps = ends
    .map((end, index) => ({ from: x(ends[index - 1] ?? 0) + index * gap, to: x(end) + index * gap }))
    .filter(({ to }) => to + gap <= width - inset);
  // Removing the batch counts as one step, and so does each push.
  const progress = 1 - (held?.length || batch.length + 0.6) / (batch.length + 1);
  const scale = Math.min((gap + x(Math.min(limit, total)) - x(0)) / 54, isNarrow ? 0.56 : 0.6);

  return (
    <>
      <div aria-hidden="true">
        <Tray x={inset} y={top} width={width - 2 * inset} height={height - top - inset} />
        <Machine kind="redis" {...redis} scale={isNarrow ? 0.76 : 0.9} mood={held ? 'busy' : 'awake'} />
        <Nameplate {...redis} name="Redis" tone={held ? 'lost' : 'muted'}>
          {held ? 'busy' : 'free'}
        </Nameplate>
        <Label x={x(0)} y={top + 5} tone={held ? 'lost' : finished.length > 0 ? 'success' : 'ink'} strong>
          Other clients {describe(state)}
        </Label>
        {sweeps.map(({ from, to }, index) => {
          const [isFinished, isNext] = [index < finished.length, index === finished.length];
          const elapsed = (to - from) * (isFinished ? 1 : isNext && held ? progress : 0);
          return (
            <Fragment key={ends[index]}>
              <Slot {...bar} x={from} width={to - from} instant />
              <Bar {...bar} x={from} width={elapsed} tone="lost" />
              {isFinished && <Bar {...bar} x={to + 2} width={gap - 4} tone="success" />}
              {(elapsed > 0 || index === 0) && (
                <Sprite x={isFinished ? to + gap / 2 : from + Math.max(elapsed - gap / 2, gap / 2)} y={bar.y - 2}>
                  <Customer
                    x={0}
                    y={0}
                    scale={scale}
                    mood={isFinished ? 'happy' : elapsed > 0 ? 'unhappy' : 'hopeful'}
                  />
                </Sprite>
              )}
              {isFinished && to - from > 64 && (
                <Trace>
                  <Label x={(from + to) / 2} y={bar.y - 21} anchor="middle" tone="lost">
                    blocked
                  </Label>
                </Trace>
              )}
              {to - from > 56 && to < width - 60 && (
                <Label x={(from + to) / 2} y={bar.y + 14} anchor="middle">
                  sweep {index + 1}
                </Label>
              )}
            </Fragment>
          );
        })}
        <Label x={width - 2 * inset} y={bar.y + 14} anchor="end">
          {sweeps.length < ends.length ? `+${ends.length - sweeps.length} later` : 'time →'}
        </Label>
      </div>
      <p className="visually-hidden">Other clients {describe(props.state)}.</p>
    </>
  );
}
