import { labelSize, Service, SERVICE_SIZE, textWidth } from '#ui/drawing/cast/index.ts';
import { Handle, Label, Path, useStage, type Drag } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { formatWait } from '../data/format-wait.ts';

const GAP = 6;
/** Where the space under the service starts, in px. */
export const belowService = (isNarrow: boolean): number => (isNarrow ? 74 : 92);

interface OutageProps extends Omit<Drag, 'label' | 'text' | 'axis'> {
  readonly service: string;
  /** Where the shading ends, in px. */
  readonly bottom: number;
}

/** A service that is down for the first `value` ms of a time axis. The reader drags the moment it recovers. */
export function Outage({ service, bottom, ...drag }: OutageProps): ReactNode {
  const { width, isNarrow } = useStage();
  const value = Math.min(drag.value, drag.max);
  const edge = drag.value > drag.max ? width : drag.scale(value);
  return (
    <>
      <Path d={`M0,0H${edge}V${bottom}H0z`} tone="lost" fill="tint" weight={0} instant />
      <Status service={service} left={0} right={edge} isDown />
      <Status service={service} left={edge} right={width} />
      <Handle
        {...drag}
        label="Outage length"
        text={formatWait(drag.value)}
        value={value}
        y={4}
        lineTo={belowService(isNarrow)}
        width={isNarrow ? 156 : 172}
      >
        outage: {formatWait(drag.value)}
      </Handle>
    </>
  );
}

interface StatusProps {
  readonly service: string;
  readonly left: number;
  readonly right: number;
  readonly isDown?: boolean;
}

/** The service in the middle of one stretch of the axis, with as much of its label as fits. */
function Status({ service, left, right, isDown }: StatusProps): ReactNode {
  const { isNarrow } = useStage();
  const scale = isNarrow ? 0.6 : 0.9;
  const cloud = scale * SERVICE_SIZE.width;
  const room = right - left - cloud - GAP;
  if (room < 0) return null;
  const status = isDown ? 'down' : 'up';
  const widthOf = (text: string): number => GAP + textWidth(text, labelSize(isNarrow));
  const widest = [service, status].find((text) => widthOf(text) <= room);
  const start = (left + right - cloud - (widest ? widthOf(widest) : 0)) / 2;
  const base = belowService(isNarrow) - 2;
  return (
    <>
      <Service x={start + cloud / 2} y={base} scale={scale} mood={isDown ? 'crashed' : 'awake'} />
      {widest && (
        <Label x={start + cloud + GAP} y={base - 37} tone={isDown ? 'lost' : 'success'} strong>
          {widest === service && <span data-tone="ink">{service} </span>}
          <br />
          {status}
        </Label>
      )}
    </>
  );
}
