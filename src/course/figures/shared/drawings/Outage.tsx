import { formatDuration } from '#lib/time.ts';
import { Actor, Handle, Label, Lane, useStage, type Drag } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

const STRIP = { y: 36, height: 34 };
/** Where the space under the service starts, in px. */
export const BELOW_SERVICE = STRIP.y + STRIP.height;

interface OutageProps extends Omit<Drag, 'label' | 'text' | 'axis'> {
  readonly service: string;
  /** Where the shading ends, in px. */
  readonly bottom: number;
}

/** A service that is down for the first `value` ms of a time axis. The reader drags the moment it recovers. */
export function Outage({ service, bottom, ...drag }: OutageProps): ReactNode {
  const { width } = useStage();
  const value = Math.min(drag.value, drag.max);
  const edge = drag.value > drag.max ? width : drag.scale(value);
  const down = { ...STRIP, x: 0, width: edge, tone: 'lost', status: 'down' } as const;
  const up = { ...STRIP, x: edge, width: width - edge, tone: 'success', status: 'up' } as const;
  const [wider, { status, ...narrower }] = down.width > up.width ? [down, up] : [up, down];
  return (
    <>
      <Lane x={0} y={STRIP.y} width={edge} height={bottom - STRIP.y} tone="lost" instant />
      <Actor kind="service" name={service} {...wider} status={wider.width > 164 && wider.status} inline instant />
      <Lane {...narrower} instant />
      {narrower.width > 44 && (
        <Label x={narrower.x + narrower.width / 2} y={STRIP.y + 9} anchor="middle" tone={narrower.tone}>
          {status}
        </Label>
      )}
      <Handle
        {...drag}
        label="Outage length"
        text={formatDuration(drag.value, 'rough')}
        value={value}
        y={2}
        lineTo={BELOW_SERVICE}
        width={156}
      >
        outage: {formatDuration(drag.value, 'rough')}
      </Handle>
    </>
  );
}
