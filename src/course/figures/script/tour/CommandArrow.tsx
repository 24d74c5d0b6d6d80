import type { ReactNode } from 'react';
import { labelSize, textWidth, toPath } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Path, useStage, type Point } from '#ui/drawing/index.ts';
import type { Stop } from './build-tour.ts';
import type { FilledTray } from './fill-tray.ts';
import { around } from './layout.ts';

const REMOVES = /REM$|POP/;
const READS = /RANGE|GET|SCORE|MEMBERS/;
/** In px. */
const CLEARANCE = 6;
const MIN_LENGTH = 12;

interface CommandArrowProps {
  readonly stop: Stop;
  readonly trays: readonly FilledTray[];
  /** The top and the left edge of Redis, together with the jobs that it is holding. */
  readonly redis: Point & { readonly left: number };
  /** Where a job turns on its way directly from one key to another. */
  readonly turn: number;
}

/** The current command, as an arrow between Redis and a key, or between two keys. A read is dashed. */
export function CommandArrow({ stop, trays, redis, turn }: CommandArrowProps): ReactNode {
  const { isNarrow } = useStage();
  const { verb = '', touched, foundNothingIn, hasFailed } = stop;
  const [start, other] = (foundNothingIn ? [foundNothingIn] : touched)
    .flatMap((name) => trays.filter(({ key }) => key === name))
    .map(({ right, middle }) => ({ x: right + CLEARANCE, y: middle }));
  if (!start) return null;
  const isAbove = start.y < redis.y - CLEARANCE;
  const end = other ?? (isAbove ? redis : { x: Math.max(redis.left, start.x + MIN_LENGTH), y: start.y });
  const corner = other ? turn : end.x;
  const isRead = READS.test(verb) || foundNothingIn !== undefined;
  // A job that comes from a key that is not drawn is arriving.
  const isOutward = isRead || (REMOVES.test(verb) && trays.some(({ key }) => key === touched[0]));
  const route = other || isAbove ? around(corner)(start, end) : [start, end];
  const points = isOutward ? route : route.toReversed();
  const tip = points.at(-1)!;
  const neck = points.findLast(({ x, y }) => Math.hypot(x - tip.x, y - tip.y) > 2) ?? tip;
  const stroke = { tone: hasFailed ? 'lost' : 'ink', weight: 2.2, dashed: isRead } as const;
  const labelEnd = Math.min(corner, trays[0]!.x + trays[0]!.width) - CLEARANCE;
  return (
    <div aria-hidden="true">
      <Path d={toPath(points.slice(0, points.indexOf(neck) + 1))} {...stroke} instant />
      <Arrow from={neck} to={tip} {...stroke} instant />
      {textWidth(verb, labelSize(isNarrow)) < labelEnd - start.x && (
        <Label x={labelEnd} y={start.y - 21} anchor="end" tone={stroke.tone} strong>
          {verb}
        </Label>
      )}
    </div>
  );
}
