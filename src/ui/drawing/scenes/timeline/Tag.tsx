import type { ReactNode } from 'react';
import type { Tone } from '../../tone.ts';

interface TagProps {
  readonly tone?: Tone;
  /** For the number that makes the figure's point. */
  readonly isLarge?: boolean;
  readonly children: ReactNode;
}

/** Text on a background of its own, so that the now line can pass behind it. */
export function Tag({ tone = 'muted', isLarge, children }: TagProps): ReactNode {
  return (
    <span className={isLarge ? 'timeline-tag is-large' : 'timeline-tag'} data-tone={tone}>
      {children}
    </span>
  );
}
