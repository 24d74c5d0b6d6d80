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
}

/** Makes its parent `Item` draggable. Keyboards and screen readers get a native slider. */
export function DragInput(props: DragInputProps): ReactNode {
  const { label, text, value, min, max, step = 1, scale, axis = 'x', onChange, onDraggingChange } = props;
  const isHydrated = useHydrated();
  const [grab, setGrab] = useState<{ readonly offset: number; readonly scale: Scale }>();
  const zoom = use(StageContext)?.zoom ?? 1;
  const positionOf = (event: Pick<PointerEvent, 'clientX' | 'clientY'>): number =>
    (axis === 'x' ? event.clientX : event.clientY) / zoom;

  function start(event: ReactPointerEvent<HTMLElement>): void {
    if (event.button !== 0) return;
    event.preventDefault();
    event.currentTarget.querySelector('input')?.focus({ preventScroll: true });
    setGrab({ offset: scale(value) - positionOf(event), scale });
    onDraggingChange?.(true);
  }
  const move = useEffectEvent((event: PointerEvent): void => {
    if (!grab) return;
    const steps = Math.round((grab.scale.invert(positionOf(event) + grab.offset) - min) / step);
    const next = Math.min(Math.max(min + steps * step, min), max);
    if (next !== value) onChange(next);
  });
  const end = useEffectEvent((): void => {
    setGrab(undefined);
    onDraggingChange?.(false);
  });
  useEffect(() => {
    if (!grab) return;
    // Pointer capture would be lost when the drag reorders the list and React moves this element.
    const listeners = new AbortController();
    const { signal } = listeners;
    window.addEventListener('pointermove', (event) => move(event), { signal });
    window.addEventListener('pointerup', () => end(), { signal });
    window.addEventListener('pointercancel', () => end(), { signal });
    return () => listeners.abort();
  }, [grab]);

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
