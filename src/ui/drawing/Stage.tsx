import {
  startTransition,
  use,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type ReactNode,
} from 'react';
import { useReducedMotion } from '../use-page.ts';
import './drawing.css';
import { Landings } from './landings.ts';
import { LandingsContext, StageContext, type StageSize, type StageState } from './stage-context.ts';

/** Keep in step with the container queries in drawing.css. */
const NARROW_BELOW = 520;
/** Every drawing fits this width, so none is enlarged beyond it. */
const MIN_WIDTH = 280;
/** A narrower stage is laid out at this width, so that subtracting margins never gives a negative length. */
const MIN_LAYOUT_WIDTH = 200;
const DEFAULT_REM = 16;
/** The server cannot measure, so it renders both layouts at typical widths and CSS shows one. */
const ASSUMED_WIDTHS = [680, 340] as const;
const NO_HTML = { __html: '' };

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
  const id = useId();
  // The layout that the reader can already see is hydrated, and then kept at every width.
  const [shown] = useState(() => findShownWidth(id));
  const element = useRef<HTMLDivElement>(null);
  const remProbe = useRef<HTMLDivElement>(null);
  const [available, setAvailable] = useState<number>();
  const [rem, setRem] = useState(DEFAULT_REM);
  useLayoutEffect(() => {
    const observer = new ResizeObserver((entries) => {
      for (const { target, contentRect } of entries) {
        const setWidth = target === remProbe.current ? setRem : setAvailable;
        // Rendering a drawing takes a while, and a transition lets React yield to the browser meanwhile.
        if (contentRect.width > 0) startTransition(() => setWidth(Math.floor(contentRect.width)));
      }
    });
    for (const { current } of [element, remProbe]) observer.observe(current!);
    return () => observer.disconnect();
  }, []);

  // The drawing is enlarged to follow the reader's text size.
  const zoom = available ? Math.max(Math.min(rem / DEFAULT_REM, available / MIN_WIDTH), 1) : 1;
  const measured = available && Math.max(Math.floor(available / zoom), MIN_LAYOUT_WIDTH);

  const isStill = useReducedMotion() || instant;
  const { wide, narrow } = typeof height === 'number' ? { wide: height, narrow: height } : height;
  return (
    <div
      ref={element}
      id={id}
      className="drawing"
      style={{ '--wide': `${wide}px`, '--narrow': `${narrow}px` } as CSSProperties}
    >
      <div ref={remProbe} className="rem-probe" />
      {ASSUMED_WIDTHS.map((assumed) => {
        const width = measured ?? assumed;
        if (measured && assumed !== (shown ?? ASSUMED_WIDTHS[0])) return null;
        // The hidden layout is about to be removed, so it is not worth hydrating.
        if (shown && assumed !== shown)
          return <div key={assumed} suppressHydrationWarning dangerouslySetInnerHTML={NO_HTML} />;
        return (
          <Layout
            key={assumed}
            isStill={isStill}
            zoom={zoom}
            width={width}
            height={width < NARROW_BELOW ? narrow : wide}
            isMeasured={measured !== undefined}
          >
            {children}
          </Layout>
        );
      })}
    </div>
  );
}

/** Which of the server's layouts CSS is showing. Undefined on the server, and if the stage is new or hidden. */
function findShownWidth(id: string): number | undefined {
  const width = globalThis.document?.getElementById(id)?.getBoundingClientRect().width;
  return width ? ASSUMED_WIDTHS[width < NARROW_BELOW ? 1 : 0] : undefined;
}

type LayoutProps = Pick<StageState, 'width' | 'height' | 'isMeasured' | 'isStill'> &
  Pick<StageProps, 'children'> & { readonly zoom: number };

function Layout({ width, height, isMeasured, isStill, zoom, children }: LayoutProps): ReactNode {
  const isNarrow = width < NARROW_BELOW;
  const shared = use(LandingsContext);
  const [landings] = useState(() => shared ?? new Landings());
  // Children's effects run first, so during the render that measures or resizes they still see the earlier width.
  const drawnWidth = useRef<number>(undefined);
  useLayoutEffect(() => {
    if (isMeasured) drawnWidth.current = width;
  }, [isMeasured, width]);
  const stage = useMemo(
    () => ({
      width,
      height,
      isNarrow,
      isMeasured,
      isStill,
      landings,
      canAnimate: () => drawnWidth.current === width && !isStill,
    }),
    [width, height, isNarrow, isMeasured, isStill, landings],
  );
  return (
    <div
      className="drawing-layout"
      data-width={width}
      data-zoomed={zoom > 1 || undefined}
      style={zoom > 1 ? { width, height, scale: zoom, marginBottom: height * (zoom - 1) } : undefined}
      data-assumed={isMeasured ? undefined : isNarrow ? 'narrow' : 'wide'}
    >
      <StageContext value={stage}>{children({ width, height, isNarrow })}</StageContext>
    </div>
  );
}
