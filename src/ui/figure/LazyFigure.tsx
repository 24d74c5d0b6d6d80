import { useEffect, useRef, type ReactNode } from 'react';
import { hydrateRoot } from 'react-dom/client';
import { fetchCode } from '../fetch-code.ts';
import type { FigureComponent, FigureProps } from './types.ts';

interface LazyFigureProps extends FigureProps {
  /** The figure on the server; undefined in the browser. */
  readonly preloaded: FigureComponent | undefined;
  readonly load: () => Promise<FigureComponent>;
}

/**
 * Keeps the server's HTML until the figure's code has loaded, then hydrates it.
 * It avoids `React.lazy` because a suspended root swallows clicks, including the retry after a failed download.
 */
export function LazyFigure({ preloaded: Preloaded, load, ...props }: LazyFigureProps): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const container = root.current!;
    const identifierPrefix = container.closest('astro-island')?.getAttribute('prefix') ?? '';
    void fetchCode(container, load, (Figure) => hydrateRoot(container, <Figure {...props} />, { identifierPrefix }));
    // oxlint-disable-next-line react/exhaustive-deps -- an island's props never change
  }, []);
  if (!Preloaded) return <div ref={root} suppressHydrationWarning dangerouslySetInnerHTML={{ __html: '' }} />;
  return (
    <div>
      <Preloaded {...props} />
    </div>
  );
}
