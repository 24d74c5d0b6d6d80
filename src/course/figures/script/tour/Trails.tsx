import { Arrow, Dot, Path, useStage } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { Stop } from './build-tour.ts';

const TAKEN = { tone: 'ink', weight: 3 } as const;
const AHEAD = { dashed: true } as const;

/** The space to the left of the lanes, in px. */
export function gutterOf(width: number): number {
  return Math.max(32, Math.floor(width / 11));
}

interface TrailsProps {
  readonly stops: readonly Stop[];
  readonly current: number;
  /** The middle of a key's cards, if it is drawn, or of the jobs that the script is holding if there is no key. */
  readonly yOf: (key: string | undefined) => number | undefined;
}

/** The script's search for a job, and each job's route. Both are dashed until they have happened. */
export function Trails({ stops, current, yOf }: TrailsProps): ReactNode {
  const gutter = gutterOf(useStage().width);
  const x = gutter / 2 + 2;
  const routesAt = (stop: Stop | undefined, stroke: typeof TAKEN | typeof AHEAD) =>
    (stop?.moves ?? []).map(({ from, to }) => [`${from} ${to}`, { from: yOf(from), to: yOf(to), stroke }] as const);
  const routes = new Map([...routesAt(stops.at(-1), AHEAD), ...routesAt(stops[current], TAKEN)]);
  // Solid routes go last, so that they cover the dashed ones.
  const ordered = [...routes].toSorted(([, a], [, b]) => Number(a.stroke === TAKEN) - Number(b.stroke === TAKEN));
  return (
    <>
      {stops.map(({ title, foundNothingIn }, index) => {
        const y = foundNothingIn === undefined ? undefined : yOf(foundNothingIn);
        if (y === undefined) return null;
        const next = yOf(stops[index + 1]?.touched[0] ?? foundNothingIn) ?? y;
        const isDone = index <= current;
        return (
          <Fragment key={title}>
            {next > y && <Arrow from={{ x, y }} to={{ x, y: next - 14 }} {...(isDone ? { tone: 'ink' } : AHEAD)} />}
            <Dot x={x} y={y} radius={11} hollow tone={isDone ? 'ink' : 'muted'}>
              {isDone ? '✗' : '?'}
            </Dot>
          </Fragment>
        );
      })}
      {ordered.map(([route, { from, to, stroke }]) => {
        if (from === undefined || to === undefined || from === to) return null;
        const bend = 14 * Math.sign(to - from);
        return (
          <Fragment key={route}>
            <Path d={`M${gutter},${from}H16q-14,0 -14,${bend}V${to - bend}q0,${bend} 14,${bend}`} {...stroke} />
            <Arrow from={{ x: 16, y: to }} to={{ x: gutter - 2, y: to }} {...stroke} />
          </Fragment>
        );
      })}
    </>
  );
}
