import { m, useIsPresent, useMotionValue } from 'framer-motion';
import { createContext, memo, use, useEffect, useLayoutEffect, useState, type ReactNode } from 'react';
import { useTiming, type Timing } from './motion.ts';
import { placement, useStage } from './stage-context.ts';
import type { Tone } from './tone.ts';
import type { Point } from './types.ts';

export interface ItemProps extends Point, Timing {
  /** In px. Defaults to the size of the content. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  /** An item that mounts with another's id starts from that item's position. */
  readonly id?: string | undefined;
  /** Where a new item travels from. Without it, the item fades in. */
  readonly from?: Point | undefined;
  readonly tone?: Tone | undefined;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
}

/** A positioned box that animates to each new position and size. The other primitives are built on it. */
export function Item({ children, ...props }: ItemProps): ReactNode {
  const [from] = useState(props.from);
  const stage = useStage();
  // Motion components are costly, so an item only becomes one once it may have to animate.
  const canAnimate = !props.instant || props.id !== undefined;
  const [isAnimated, setAnimated] = useState(canAnimate);
  if (canAnimate && !isAnimated) setAnimated(true);
  if (isAnimated && !stage.isStill) {
    return (
      <ContentContext value={children}>
        <MovingItem {...props} from={from} />
      </ContentContext>
    );
  }
  const { tone, className = '' } = props;
  return (
    <div className={`item ${className}`} data-tone={tone} style={placement(props, stage)}>
      {children}
    </div>
  );
}

/** Passes content around `MovingItem`, so that new content alone does not re-render the motion component. */
const ContentContext = createContext<ReactNode>(null);
const Content = (): ReactNode => use(ContentContext);

const MovingItem = memo(function MovingItem({
  x,
  y,
  width,
  height,
  id,
  from,
  tone,
  className = '',
  ...timing
}: ItemProps): ReactNode {
  const { positions, canEnter } = useStage();
  const size = { ...(width !== undefined && { width }), ...(height !== undefined && { height }) };
  const [initial] = useState(() => {
    if (!canEnter() || timing.instant) return undefined;
    const previous = id === undefined ? undefined : positions.get(id)?.();
    const start = previous ?? from ?? { x, y };
    return { x: start.x, y: start.y, ...size, opacity: previous ? 1 : 0 };
  });
  const currentX = useMotionValue(initial?.x ?? x);
  const currentY = useMotionValue(initial?.y ?? y);
  const visibility = useMotionValue('inherit');
  const isPresent = useIsPresent();

  useLayoutEffect(() => {
    if (id === undefined || !isPresent) return;
    const position = (): Point => ({ x: currentX.get(), y: currentY.get() });
    positions.set(id, position);
    return () => {
      if (positions.get(id) === position) positions.delete(id);
    };
  }, [id, isPresent, positions, currentX, currentY]);
  // An item that carries on in another list must not also fade out here.
  useEffect(() => {
    visibility.set(!isPresent && id !== undefined && positions.has(id) ? 'hidden' : 'inherit');
  }, [id, isPresent, positions, visibility]);

  return (
    <m.div
      className={`item ${className}`}
      data-tone={tone}
      style={{ x: currentX, y: currentY, visibility }}
      initial={initial ?? false}
      animate={{ x, y, ...size, opacity: 1 }}
      exit={{ opacity: 0, transition: { duration: 0.25 } }}
      transition={useTiming(timing)}
    >
      <Content />
    </m.div>
  );
});
