import { useLanded } from '#ui/drawing/cast/index.ts';
import { Label, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { StarvationState } from './scenario.ts';
import { HOUR, type Arrival } from './traffic.ts';

/** A minute is 1 px. */
const BAR = { top: 24, width: 18, longest: 80 };

/** A bar that hangs from a point. One that is too long to fit ends in an arrowhead. */
function barPath(x: number, y: number, minutes: number): string {
  const half = BAR.width / 2;
  const end =
    minutes > BAR.longest
      ? `v${BAR.longest - 12}h-4L${x},${y + BAR.longest}l${half + 4},-12h-4`
      : `v${minutes}h${BAR.width}`;
  return `M${x - half},${y}${end}V${y}z`;
}

interface WaitsProps {
  readonly state: StarvationState;
  readonly floor: number;
  readonly places: readonly number[];
  readonly drawn: readonly Arrival[];
  /** The jobs that don't fit, which share the last position. */
  readonly rest: readonly Arrival[];
}

/** Each job's priority and a bar for its waiting time, under its position in the line. */
export function Waits(props: WaitsProps): ReactNode {
  const { isNarrow } = useStage();
  const { state, floor, places, drawn, rest } = useLanded(props, String(props.state.now));
  const oldest = { tier: 'rest', addedAt: Math.min(...rest.map(({ addedAt }) => addedAt)) };
  return (
    <div aria-hidden="true">
      {rest.length > 0 && (
        <Label x={places.at(-1)!} y={floor - 28} anchor="middle" tone="ink" strong>
          +{rest.length}
        </Label>
      )}
      {(rest.length > 0 ? [...drawn, oldest] : drawn).map(({ tier, addedAt }, rank) => {
        const [x, waited] = [places[rank]!, state.now - addedAt];
        const colour = tier === 'high' ? 'priority' : 'muted';
        const tone = waited >= HOUR / 2 ? 'lost' : colour;
        return (
          <div key={x}>
            <Label x={x} y={floor + 3} anchor="middle" tone={colour} strong>
              {tier}
            </Label>
            <Path d={barPath(x, floor + BAR.top, waited)} fill="solid" tone={tone} instant />
            <Label x={x} y={floor + BAR.top + Math.min(waited, BAR.longest) + 2} anchor="middle" tone={tone}>
              <b>{rank < drawn.length ? waited : `≤${waited}`}</b>
              {isNarrow || waited >= 100 || rank === drawn.length ? <br /> : ' '}min
            </Label>
          </div>
        );
      })}
    </div>
  );
}
