import { grouped } from '#engine/redis/index.ts';
import { Button } from '#ui/controls/index.ts';
import { useState, type ReactNode } from 'react';

interface Paging<T> {
  readonly items: readonly T[];
  /** The index of the page's first item. */
  readonly start: number;
  /** Nothing, if one page is enough. */
  readonly controls: ReactNode;
}

/** Shows a long list a page at a time. @param noun what the items are, in the plural */
export function usePaging<T>(all: readonly T[], size: number, noun: string): Paging<T> {
  const [wanted, setStart] = useState(0);
  const start = wanted < all.length ? wanted : 0;
  const end = Math.min(start + size, all.length);
  const controls = all.length > size && (
    <div className="run-paging">
      <span>
        {grouped(start + 1)}–{grouped(end)} of {grouped(all.length)} {noun}
      </span>
      <Button data-quiet aria-label={`Previous ${noun}`} disabled={start === 0} onClick={() => setStart(start - size)}>
        Previous
      </Button>
      <Button data-quiet aria-label={`Next ${noun}`} disabled={end === all.length} onClick={() => setStart(end)}>
        Next
      </Button>
    </div>
  );
  return { items: all.slice(start, end), start, controls };
}
