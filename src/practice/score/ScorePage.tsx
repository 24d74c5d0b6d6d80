import { getProgress, watchProgress } from '#progress/progress-store.ts';
import { isLevelSolved } from '#progress/score-levels.ts';
import { lazy, Suspense, useEffect, useState, useSyncExternalStore, type ReactNode } from 'react';
import { LevelPanel } from './LevelPanel.tsx';
import { LEVELS } from './levels/levels.ts';
import { OWN_TAB, readFragment, type Destination } from './link.ts';
import './score.css';

const NotLoaded: (props: { readonly linked: string | undefined }) => ReactNode = () => (
  <p role="alert">This tab didn’t load. Check your connection, and reload the page.</p>
);
const OwnPanel = lazy(() => import('./own/OwnPanel.tsx').catch(() => ({ default: NotLoaded })));

/** Joined, because `useSyncExternalStore` compares snapshots by identity. */
const listSolved = (): string => LEVELS.flatMap(({ id }) => (isLevelSolved(getProgress(), id) ? id : [])).join();

/** The tabs, and the one that the URL's fragment names. */
export function ScorePage(): ReactNode {
  const [{ tab = LEVELS[0]!.id, linked, problem, visit }, setDestination] = useState<Destination & { visit?: number }>(
    {},
  );
  useEffect(() => {
    function follow(event?: HashChangeEvent): void {
      const destination = readFragment(location.hash.slice(1));
      // Opening the same link again must show its text again, even if that has been edited.
      if (destination) setDestination({ ...destination, ...('linked' in destination && { visit: performance.now() }) });
      // Another anchor, such as the skip link's, must not replace the tab in the address.
      else if (event) history.replaceState(history.state, '', event.oldURL);
    }
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const solved = new Set(useSyncExternalStore(watchProgress, listSolved, () => '').split(','));
  const level = LEVELS.find(({ id }) => id === tab);
  return (
    <div className="score-page wide not-content">
      <div className="score-top">
        <nav className="score-tabs" aria-label="Levels">
          {LEVELS.map(({ id, title, readFirst }, index) => (
            <a
              key={id}
              id={id}
              href={`#${id}`}
              aria-current={id === tab ? 'step' : undefined}
              aria-label={`Level ${index + 1}: ${title}${readFirst ? ', harder' : ''}${solved.has(id) ? ', solved' : ''}`}
              data-solved={solved.has(id) || undefined}
              data-harder={readFirst && true}
            >
              {index + 1}
            </a>
          ))}
          <a id={OWN_TAB} href={`#${OWN_TAB}`} aria-current={level ? undefined : 'step'}>
            Check your&nbsp;own
          </a>
        </nav>
        {problem && <p role="alert">This link can’t be opened, because {problem}. Your own formulas are unchanged.</p>}
      </div>
      {level ? (
        <LevelPanel key={`${tab} ${visit}`} level={level} linked={linked} solved={solved} />
      ) : (
        <Suspense key={visit} fallback={<p>Loading…</p>}>
          <OwnPanel linked={linked} />
        </Suspense>
      )}
    </div>
  );
}
