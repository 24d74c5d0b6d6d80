import {
  use,
  useEffect,
  useEffectEvent,
  useState,
  type PointerEvent as ReactPointerEvent,
  type ReactNode,
} from 'react';
import { useHydrated } from '../use-page.ts';
import { StageContext } from './stage-context.ts';
import type { Scale } from './types.ts';

export interface Drag {
  /** The slider's accessible name. */
  readonly label: string;
  /** The value as screen readers should announce it. */
  readonly text: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** Defaults to 1. */
  readonly step?: number;
  /** Maps values to px. A drag keeps the scale it started with. */
  readonly scale: Scale;
  /** Defaults to `x`. */
  readonly axis?: 'x' | 'y';
  readonly onChange: (value: number) => void;
}

interface DragInputProps extends Drag {
  readonly onDraggingChange?: (isDragging: boolean) => void;
  /** The parent has an arrow on its left and on its right. A tap on one moves the value by this much. */
  readonly nudge?: number;
}

interface Grab {
  readonly start: number;
  readonly offset: number;
  readonly scale: Scale;
  /** -1 or 1 while this may still be a tap on an arrow, and otherwise 0. */
  readonly arrow: number;
}

/** The share of the parent's width that each arrow takes. */
const ARROW_SHARE = 0.3;
/** How far a tap may wobble, in px. */
const TAP_DISTANCE = 4;

function findArrow({ clientX, currentTarget }: ReactPointerEvent): number {
  const { x, width } = currentTarget.getBoundingClientRect();
  const share = (clientX - x) / width;
  return Number(share > 1 - ARROW_SHARE) - Number(share < ARROW_SHARE);
}

/** Makes its parent draggable. Keyboards and screen readers get a native slider. */
export function DragInput(props: DragInputProps): ReactNode {
  const { label, text, value, min, max, step = 1, scale, axis = 'x', onChange, onDraggingChange, nudge } = props;
  const isHydrated = useHydrated();
  const [grab, setGrab] = useState<Grab>();
  const zoom = use(StageContext)?.zoom ?? 1;
  const positionOf = (event: Pick<PointerEvent, 'clientX' | 'clientY'>): number =>
    (axis === 'x' ? event.clientX : event.clientY) / zoom;

  function change(target: number): void {
    const next = Math.min(Math.max(min + Math.round((target - min) / step) * step, min), max);
    if (next !== value) onChange(next);
  }
  function start(event: ReactPointerEvent<HTMLElement>): void {
    if (event.button !== 0) return;
    event.preventDefault();
    event.currentTarget.querySelector('input')?.focus({ preventScroll: true });
    const arrow = nudge ? findArrow(event) : 0;
    setGrab({ start: positionOf(event), offset: scale(value) - positionOf(event), scale, arrow });
    onDraggingChange?.(true);
  }
  const move = useEffectEvent((event: PointerEvent): void => {
    if (!grab || (grab.arrow && Math.abs(positionOf(event) - grab.start) < TAP_DISTANCE)) return;
    if (grab.arrow) setGrab({ ...grab, arrow: 0 });
    change(grab.scale.invert(positionOf(event) + grab.offset));
  });
  const end = useEffectEvent(({ type }: PointerEvent): void => {
    if (nudge && grab?.arrow && type === 'pointerup')
      change(value + grab.arrow * Math.sign(scale(max) - scale(min)) * nudge);
    setGrab(undefined);
    onDraggingChange?.(false);
  });
  useEffect(() => {
    if (!grab) return;
    // Pointer capture would be lost when the drag reorders the list and React moves this element.
    const listeners = new AbortController();
    const { signal } = listeners;
    window.addEventListener('pointermove', (event) => move(event), { signal });
    window.addEventListener('pointerup', (event) => end(event), { signal });
    window.addEventListener('pointercancel', (event) => end(event), { signal });
    return () => listeners.abort();
  }, [grab]);
  // Its job can leave in the middle of a drag.
  const abandon = useEffectEvent((): void => void (grab && onDraggingChange?.(false)));
  useEffect(() => () => abandon(), []);

  return (
    <span className="drag-input" data-axis={axis} onPointerDown={start}>
      <input
        type="range"
        aria-label={label}
        aria-valuetext={text}
        {...{ value, min, max, step }}
        disabled={!isHydrated}
        onChange={(event) => onChange(event.currentTarget.valueAsNumber)}
      />
    </span>
  );
}
