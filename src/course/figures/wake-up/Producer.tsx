import { Machine, Tray, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { Arrow, centred, Item, Label, type Point } from '#ui/drawing/index.ts';
import { placeWorker, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import type { ReactNode } from 'react';
import type { WakeUpState } from './scenario.ts';
import './wake-up.css';

const BELL = 'M-9 6q3-3 3-9a6 6 0 0 1 12 0q0 6 3 9zM-2.5 9a2.5 2.5 0 0 0 5 0';
const RINGING = 'M-10-9q-3 3-3 7M10-9q3 3 3 7';
const SLASH = 'M-10-10L10 11';

/** The producer stands high enough for the marker to have a visible journey. */
const floorOf = ({ header, jobHeight }: Measures): number => header + jobHeight + 4;

/** Where a job stands until the producer adds it. */
export const besideProducer = (measures: Measures): Point => ({
  x: placeWorker(measures).x + (measures.isNarrow ? 53 : 84),
  y: floorOf(measures),
});

/** The producer, and the marker that it can send down to the worker. */
export function Producer({ hasMarker, phase, measures }: WakeUpState & { readonly measures: Measures }): ReactNode {
  const { x, y: feet, scale } = placeWorker(measures);
  const { tray, header, isNarrow } = measures;
  const size = isNarrow ? 34 : 40;
  const floor = floorOf(measures);
  const end = feet - WORKER_SIZE.height * scale - 3;
  const isSent = hasMarker && phase !== 'opening' && phase !== 'added';
  const y = isSent ? end - size / 2 - 14 : floor + size / 2 + 7;
  const tone = hasMarker ? 'due' : 'muted';
  return (
    <div aria-hidden="true">
      {/* The card shows that a job on it is not in the set yet, although it is left of the clock. */}
      <Tray
        x={tray.x}
        y={header}
        width={besideProducer(measures).x + (isNarrow ? 23 : 42) - tray.x}
        height={floor + 4 - header}
      />
      <Label x={x} y={floor - WORKER_SIZE.height * scale - 16} anchor="middle" tone="ink" strong>
        Producer
      </Label>
      <Machine kind="producer" mood="awake" x={x} y={floor} scale={scale} />
      {hasMarker && <Arrow from={{ x, y: floor + 2 }} to={{ x, y: end }} tone="due" weight={2.5} />}
      <Item {...centred({ x, y }, size, size)} className={hasMarker ? 'bell is-on' : 'bell'} tone={tone}>
        <svg viewBox="-17 -17 34 34">
          <path d={BELL} />
          {(isSent || !hasMarker) && <path d={hasMarker ? RINGING : SLASH} />}
        </svg>
        <b data-side={isSent ? 'above' : 'right'}>{hasMarker ? 'marker' : 'no signal'}</b>
      </Item>
    </div>
  );
}
