import { useEffect, useEffectEvent, useLayoutEffect, useRef, type RefObject } from 'react';

type TextField = HTMLInputElement | HTMLTextAreaElement;

/** The text that the page last put in a field, the current one, and every text that the reader's edits led to since. */
const startAt = (text: string) => ({ first: text, shown: text, edits: new Set<string>() });

/**
 * Stops the browser's undo at the last text that the page put in a field, and calls `onUndo` there instead. Chromium
 * would otherwise apply the reader's earlier edits to that text, and mix the two.
 */
export function useUndoGuard(field: RefObject<TextField | null>, onUndo: (() => void) | undefined): void {
  const texts = useRef(startAt(''));
  useLayoutEffect(() => {
    if (field.current!.value !== texts.current.shown) texts.current = startAt(field.current!.value);
  });

  const checkInput = useEffectEvent((event: Event): void => {
    const { inputType = '' } = event as InputEvent;
    const { first, shown, edits } = texts.current;
    const element = event.target as TextField;
    const { value } = element;
    const isFromHistory = inputType.startsWith('history');
    if (!isFromHistory) edits.add(value);
    if (!isFromHistory || (value === first ? shown !== first : edits.has(value))) {
      texts.current.shown = value;
      return;
    }
    event.stopPropagation();
    element.value = shown;
    if (inputType === 'historyUndo') onUndo?.();
  });
  // The browser may have no history for the field, in which case it sends no `input`.
  const checkKey = useEffectEvent((event: KeyboardEvent): void => {
    const isUndo = event.key === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey;
    if (!isUndo || texts.current.edits.size > 0) return;
    event.preventDefault();
    onUndo?.();
  });

  useEffect(() => {
    const element: HTMLElement = field.current!;
    const listeners = new AbortController();
    element.addEventListener('input', (event) => checkInput(event), { signal: listeners.signal });
    element.addEventListener('keydown', (event) => checkKey(event), { signal: listeners.signal });
    return () => listeners.abort();
  }, [field]);
}
