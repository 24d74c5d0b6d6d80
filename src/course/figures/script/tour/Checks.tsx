import { Fragment, type ReactNode } from 'react';
import { Arrow, Dot } from '#ui/drawing/index.ts';
import type { Stop } from './build-tour.ts';
import type { FilledTray } from './fill-tray.ts';

/** In px. */
const RADIUS = 10;
const CLEARANCE = RADIUS + 4;

interface ChecksProps {
  readonly stops: readonly Stop[];
  readonly current: number;
  readonly trays: readonly FilledTray[];
}

/** The keys in which the script looks for a job, in order. Each gets a cross or a tick once it has been checked. */
export function Checks({ stops, current, trays }: ChecksProps): ReactNode {
  const checks = stops.flatMap(({ lookedIn, foundNothingIn }, index) =>
    trays
      .filter(({ key }) => key === lookedIn)
      .map(({ key, x, y, height }) => ({
        key,
        x: x / 2 + 1,
        y: y + height / 2,
        isDone: index <= current,
        mark: foundNothingIn ? '✗' : '✓',
      })),
  );
  return (
    <div aria-hidden="true">
      {checks.map(({ key, x, y, isDone, mark }, index) => {
        const previous = checks[index - 1]?.y ?? y;
        const gap = CLEARANCE * Math.sign(y - previous);
        const tone = isDone ? 'ink' : 'muted';
        return (
          <Fragment key={key}>
            {gap !== 0 && <Arrow from={{ x, y: previous + gap }} to={{ x, y: y - gap }} tone={tone} dashed={!isDone} />}
            <Dot {...{ x, y, tone }} radius={RADIUS} hollow={!isDone || mark === '✗'}>
              {isDone ? mark : '?'}
            </Dot>
          </Fragment>
        );
      })}
    </div>
  );
}
