import { withBase } from '#lib/base-path.ts';
import { onRoute } from '#progress/stops.ts';
import { useReducedMotion } from '#ui/use-page.ts';
import { useEffect, useRef, type ReactNode } from 'react';
import type { Ending } from './levels/ending.ts';
import { LEVELS, type Level } from './levels/levels.ts';
import { OWN_TAB } from './link.ts';

interface OnwardProps {
  readonly level: Level;
  readonly isSolved: boolean;
  /** Whether the reader's last edit solved the level, which scrolls the links into view. */
  readonly isJustSolved: boolean;
  readonly ending: Ending | undefined;
}

/** Leads to the next tab and, from an ending, to the core path. It is the primary action once the level is solved. */
export function Onward({ level, isSolved, isJustSolved, ending }: OnwardProps): ReactNode {
  const next = LEVELS[LEVELS.indexOf(level) + 1];
  const links = useRef<HTMLDivElement>(null);
  const behavior = useReducedMotion() ? 'instant' : 'smooth';
  useEffect(() => {
    if (!isJustSolved) return;
    // `scrollIntoView` would also clear a phone's keyboard, and push the picture off the screen.
    const hidden = links.current!.parentElement!.getBoundingClientRect().bottom - innerHeight;
    if (hidden > 0) scrollBy({ top: Math.floor(hidden), behavior });
  }, [isJustSolved, behavior]);
  return (
    <>
      {ending && <p className="score-ending">{ending.text}</p>}
      <div ref={links} className="score-onward">
        <a className="control" href={`#${next?.id ?? OWN_TAB}`} data-main={(isSolved && !ending) || undefined}>
          {ending?.nextLabel ?? (next ? 'Next level' : 'Your own')}
        </a>
        {ending && (
          <a className="control" href={withBase(onRoute('/basics/', 'core'))} data-main>
            Start the core path
          </a>
        )}
      </div>
    </>
  );
}
