import type { ReactNode } from 'react';
import { Item, type ItemProps } from './Item.tsx';
import type { Point, Rect } from './types.ts';

type Common = Pick<ItemProps, 'tone' | 'instant' | 'from'>;

interface LaneProps extends Rect, Common {
  /** Shown in the top left corner. */
  readonly label?: ReactNode;
  /** For an outage or another forbidden range. */
  readonly hatched?: boolean;
  /** An outline instead of a tint, for one Redis key. */
  readonly outlined?: boolean;
}

/** A tinted region: a key, a priority band or a span of time. */
export function Lane({ label, hatched, outlined, tone = 'muted', ...item }: LaneProps): ReactNode {
  return (
    <Item {...item} tone={tone} className={`band ${hatched ? 'is-hatched' : outlined ? 'is-outlined' : ''}`}>
      {label && <b>{label}</b>}
    </Item>
  );
}

/** A solid rectangle: a duration, a count, or a straight line if it is thin. */
export function Bar({ tone = 'muted', ...item }: Rect & Common): ReactNode {
  return <Item {...item} tone={tone} className="solid" />;
}

/** A dashed outline where a job could go. */
export function Slot(item: Rect & Common): ReactNode {
  return <Item {...item} className="empty-slot" />;
}

interface DotProps extends Point, Common {
  /** In px. Defaults to 5. */
  readonly radius?: number;
  readonly hollow?: boolean;
  /** A digit or symbol; needs a radius of 10 or more. */
  readonly children?: ReactNode;
}

/** A circle centred on `x` and `y`. */
export function Dot({ radius = 5, hollow, tone = 'ink', children, ...item }: DotProps): ReactNode {
  return (
    <Item {...item} tone={tone} width={0} height={0}>
      <span
        aria-hidden="true"
        className={hollow ? 'disc is-hollow' : 'disc'}
        style={{ width: 2 * radius, height: 2 * radius }}
      >
        {children}
      </span>
    </Item>
  );
}
