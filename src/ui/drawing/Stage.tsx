import { domMin, LazyMotion } from 'framer-motion';
import { startTransition, useLayoutEffect, useMemo, useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { PlaceholderContext, useReducedMotion } from '../use-page.ts';
import './drawing.css';
import { StageContext, type StageSize, type StageState } from './stage-context.ts';

/** Keep in step with the container queries in drawing.css. */
const NARROW_BELOW = 520;
/** The server cannot measure, so it renders both layouts at typical widths and CSS shows one. */
const ASSUMED_WIDTHS = [680, 340];

/** In px. It never depends on the state, so that the controls under a drawing stay put. */
export type StageHeight = number | { readonly wide: number; readonly narrow: number };

interface StageProps {
  readonly height: StageHeight;
  /** Turns off all animation. */
  readonly instant?: boolean;
  readonly children: (size: StageSize) => ReactNode;
}

/** The coordinate system of a drawing. It fills its parent's width and passes its size to `children`. */
export function Stage({ height, instant = false, children }: StageProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [measured, setMeasured] = useState<number>();
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const width = Math.floor(entry!.contentRect.width);
      // Mounting a drawing takes a while, and a transition lets React yield to the browser meanwhile.
      if (width > 0) startTransition(() => setMeasured(width));
    });
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);

  const isStill = useReducedMotion() || instant || measured === undefined;
  const { wide, narrow } = typeof height === 'number' ? { wide: height, narrow: height } : height;
  return (
    <div
      ref={element}
      className="drawing"
      style={{ '--wide': `${wide}px`, '--narrow': `${narrow}px` } as CSSProperties}
    >
      <LazyMotion features={domMin} strict>
        {(measured ? [measured] : ASSUMED_WIDTHS).map((width) => (
          // A new width remounts the layout, so that resizing is never animated.
          <Layout
            key={`${width} ${isStill}`}
            isStill={isStill}
            width={width}
            height={width < NARROW_BELOW ? narrow : wide}
            isMeasured={measured !== undefined}
          >
            {children}
          </Layout>
        ))}
      </LazyMotion>
    </div>
  );
}

type LayoutProps = Pick<StageState, 'width' | 'height' | 'isMeasured' | 'isStill'> & Pick<StageProps, 'children'>;

function Layout({ width, height, isMeasured, isStill, children }: LayoutProps): ReactNode {
  const isNarrow = width < NARROW_BELOW;
  const [positions] = useState<StageState['positions']>(() => new Map());
  const hasMounted = useRef(false);
  useLayoutEffect(() => {
    hasMounted.current = true;
  }, []);
  const stage = useMemo(
    () => ({ width, height, isNarrow, isMeasured, isStill, positions, canEnter: () => hasMounted.current && !isStill }),
    [width, height, isNarrow, isMeasured, isStill, positions],
  );
  return (
    <div
      className="drawing-layout"
      data-width={width}
      data-assumed={isMeasured ? undefined : isNarrow ? 'narrow' : 'wide'}
    >
      <PlaceholderContext value={!isMeasured}>
        <StageContext value={stage}>{children({ width, height, isNarrow })}</StageContext>
      </PlaceholderContext>
    </div>
  );
}
