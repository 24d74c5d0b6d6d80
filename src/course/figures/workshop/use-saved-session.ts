import type { TasksProps } from '#ui/figure/index.ts';
import { keepOnLeave, keptText } from '#ui/kept-text.ts';
import { useEffect, useEffectEvent, useState } from 'react';
import { workshop } from './scenario.ts';

/**
 * Saves the queue when the reader leaves the page, and restores it after a reload. A reader who arrives with neither a
 * saved queue nor a link gets the queue that their current task starts from.
 * @param taskState the link text of that queue
 * @returns whether the queue is ready
 */
export function useSavedSession(
  { open, privateLink }: Pick<TasksProps<unknown>, 'open' | 'privateLink'>,
  taskState: string,
): boolean {
  const [isReady, setReady] = useState(false);
  const restore = useEffectEvent(() => {
    const isLinked = new URLSearchParams(window.location.search).has(workshop.id);
    const link = keptText(workshop.id) ?? (isLinked ? '' : taskState);
    if (link) open(link);
    setReady(true);
  });
  useEffect(() => {
    // Deferred until the card has opened the URL's state, which a saved one overrides, and has read the reader's progress.
    const timer = setTimeout(() => restore());

    const stopKeeping = keepOnLeave(workshop.id, () => privateLink() || undefined);
    return () => {
      clearTimeout(timer);
      stopKeeping();
    };
  }, [privateLink]);
  return isReady;
}
