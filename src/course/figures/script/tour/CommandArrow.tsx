import type { ReactNode } from 'react';
import { labelSize, textWidth, toPath, Trace } from '#ui/drawing/cast/index.ts';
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
  /** Whether the command ran at an earlier stop. */
  readonly isPast: boolean;
  readonly trays: readonly FilledTray[];
  /** The top and the left edge of the script, together with the jobs that it is holding. */
  readonly script: Point & { readonly left: number };
  /** Where a job turns on its way directly from one key to another. */
  readonly turn: number;
}

/** A command, as an arrow between the script and a key, or between two keys. It is dashed if it changes nothing. */
export function CommandArrow({ stop, isPast, trays, script, turn }: CommandArrowProps): ReactNode {
  const { width, isNarrow } = useStage();
  const { verb = '', touched, foundNothingIn, hasFailed } = stop;
  const [start, other] = touched
    .flatMap((name) => trays.filter(({ key }) => key === name))
    .map(({ right, middle }) => ({ x: right + CLEARANCE, y: middle }));
  if (!start) return null;
  const isAbove = start.y < script.y - CLEARANCE;
  const end = other ?? (isAbove ? script : { x: Math.max(script.left, start.x + MIN_LENGTH), y: start.y });
  const corner = other ? turn : end.x;
  const isRead = READS.test(verb) || foundNothingIn !== undefined;
  // A job that comes from a key that is not drawn is arriving.
  const isOutward = isRead || (REMOVES.test(verb) && trays.some(({ key }) => key === touched[0]));
  const route = other || isAbove ? around(corner)(start, end) : [start, end];
  const points = isOutward ? route : route.toReversed();
  const tip = points.at(-1)!;
  const neck = points.findLast(({ x, y }) => Math.hypot(x - tip.x, y - tip.y) > 2) ?? tip;
  const tone = hasFailed ? 'lost' : isPast ? 'muted' : 'ink';
  const stroke = { tone, weight: 2.2, dashed: isRead } as const;
  // The label goes inside the tray, or beside it if the tray is full.
  const edge = trays[0]!.x + trays[0]!.width;
  const labelWidth = textWidth(verb, labelSize(isNarrow));
  const labelEnd = Math.min(corner, edge) - CLEARANCE;
  const isInside = labelWidth < labelEnd - start.x;
  return (
    <div aria-hidden="true">
      <Path d={toPath(points.slice(0, points.indexOf(neck) + 1))} {...stroke} instant />
      <Arrow from={neck} to={tip} {...stroke} instant />
      {(isInside || (isAbove && labelWidth < width - edge)) && (
        <Trace isOnRoute>
          <Label
            x={isInside ? labelEnd : (edge + width) / 2}
            y={start.y - 21}
            anchor={isInside ? 'end' : 'middle'}
            tone={tone}
            strong
          >
            {verb}
          </Label>
        </Trace>
      )}
    </div>
  );
}
