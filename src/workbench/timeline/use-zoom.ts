import { scaleLinear } from 'd3-scale';
import { select } from 'd3-selection';
import { zoom, zoomIdentity, type D3ZoomEvent } from 'd3-zoom';
import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import { MIN_PERIOD, type Period } from './layout.ts';

/** Leaves the plain wheel and a single finger to scroll the page. A trackpad pinch arrives as Ctrl and the wheel. */
function isZoomGesture(event: MouseEvent | TouchEvent): boolean {
  if ('touches' in event) return event.touches.length > 1;
  return event.type === 'wheel'
    ? event.ctrlKey || event.metaKey
    : event.type === 'mousedown' && event.button === 0 && !event.ctrlKey;
}

/** Pans and zooms a period within `[0, end]`, drawn from `left` to `right` px in the element given the returned ref. */
export function useZoom(
  [from, to]: Period,
  end: number,
  left: number,
  right: number,
  onChange: (period: Period) => void,
): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  const change = useEffectEvent(onChange);
  useEffect(() => {
    const whole = scaleLinear([0, end], [left, right]);
    const extent: [[number, number], [number, number]] = [
      [left, 0],
      [right, 1],
    ];
    const behaviour = zoom<HTMLDivElement, unknown>()
      .extent(extent)
      .translateExtent(extent)
      .scaleExtent([1, end / MIN_PERIOD])
      .clickDistance(4)
      .filter(isZoomGesture)
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLDivElement, unknown>) => {
        const scale = transform.rescaleX(whole);
        change([scale.invert(left), scale.invert(right)]);
      });
    const selection = select(element.current!).call(behaviour);
    return () => void selection.on('.zoom', null);
  }, [end, left, right]);
  useEffect(() => {
    const transform = zoomIdentity
      .translate(left, 0)
      .scale(end / (to - from))
      .translate(-left - (from / end) * (right - left), 0);
    // `zoom.transform` would join a gesture in progress and report the change back.
    select(element.current).property('__zoom', transform);
  }, [from, to, end, left, right]);
  return element;
}
