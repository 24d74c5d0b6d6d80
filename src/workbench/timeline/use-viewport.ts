import { useMemo, useState } from 'react';
import type { Run } from '#engine/runtime/index.ts';
import type { Focus } from './focus.ts';
import { activePeriod, busiestMoment, MIN_PERIOD, wholeRun, type Period } from './layout.ts';

interface Viewport {
  readonly period: Period;
  readonly playhead: number;
  readonly canZoomIn: boolean;
  readonly canZoomOut: boolean;
  readonly show: (period: Period) => void;
  /** Moves the playhead, and pans if that takes it out of view. */
  readonly seek: (at: number) => void;
  /** Zooms around the playhead. */
  readonly zoom: (factor: number) => void;
  readonly fit: () => void;
}

/** The visible period and the playhead, which always stays inside it. A new run resets both. */
export function useViewport(run: Run, focus?: Focus): Viewport {
  const initial = useMemo(() => {
    const period = focus?.period ?? activePeriod(run);
    return { run, period, playhead: focus?.playhead ?? busiestMoment(run.result, period) };
  }, [run, focus]);
  const [state, setState] = useState(initial);
  const { period, playhead } = state.run === run ? state : initial;
  const [from, to] = period;
  const [, end] = wholeRun(run.result);

  function show(next: Period): void {
    setState({ run, period: next, playhead: Math.round(clamp(playhead, ...next)) });
  }
  function seek(at: number): void {
    const shift = at - clamp(at, from, to);
    setState({ run, period: shift === 0 ? period : [from + shift, to + shift], playhead: at });
  }
  function zoom(factor: number): void {
    const length = clamp((to - from) / factor, MIN_PERIOD, end);
    const start = clamp(playhead - length / 2, 0, end - length);
    show([start, start + length]);
  }
  const fit = (): void => show(activePeriod(run));
  return { period, playhead, canZoomIn: to - from > MIN_PERIOD, canZoomOut: to - from < end, show, seek, zoom, fit };
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}
