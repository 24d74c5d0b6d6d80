/** Things that move continuously with the playhead. They update the DOM directly, without a React render. */
import { use, useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { PathCanvas, type PathStyle } from './paths.tsx';
import { placement, useStage } from './stage-context.ts';
import { PlayheadContext } from './motion.ts';
import type { Tone } from './tone.ts';
import type { Point, Rect } from './types.ts';

/** Calls `update` with the playhead's time on every frame. @returns the ref for its element, and the time to render with */
export function usePlayhead<T extends Element>(
  update: (element: T, time: number) => void,
): [RefObject<T | null>, number] {
  const { time, liveTime } = use(PlayheadContext);
  const { isStill } = useStage();
  const element = useRef<T>(null);
  useLayoutEffect(() => {
    const draw = (now: number): void => void (element.current && update(element.current, now));
    const live = isStill ? undefined : liveTime;
    draw(live?.get() ?? time);
    return live?.on('change', draw);
  });
  return [element, time];
}

interface TimedProps {
  /** The position, and optionally the size, at a time. */
  readonly at: (time: number) => Point & Partial<Rect>;
  /** `solid` is a bar or a playhead line, and `band` is a tinted region. */
  readonly className?: string;
  readonly tone?: Tone | undefined;
  /** Drawn relative to this box's top left corner. */
  readonly children?: ReactNode;
}

/** A box that follows the playhead: a now line, a growing bar or a job in flight. */
export function Timed({ at, className = '', tone, children }: TimedProps): ReactNode {
  const stage = useStage();
  const [element, time] = usePlayhead<HTMLDivElement>(({ style }, now) =>
    Object.assign(style, placement(at(now), stage)),
  );
  return (
    <div ref={element} className={`item timed ${className}`} data-tone={tone} style={placement(at(time), stage)}>
      {children}
    </div>
  );
}

/** A path that is redrawn as the playhead moves, such as a chart or a crowd of dots. */
export function TimedPath({ d, ...style }: PathStyle & { readonly d: (time: number) => string }): ReactNode {
  const [element, time] = usePlayhead<SVGPathElement>((path, now) => path.setAttribute('d', d(now)));
  return (
    <PathCanvas {...style}>
      <path ref={element} d={d(time)} />
    </PathCanvas>
  );
}

/** Text that follows the playhead, such as a clock. */
export function TimedText({ text }: { readonly text: (time: number) => string }): ReactNode {
  const [element, time] = usePlayhead<HTMLSpanElement>((span, now) => {
    if (span.textContent !== text(now)) span.textContent = text(now);
  });
  return <span ref={element}>{text(time)}</span>;
}
