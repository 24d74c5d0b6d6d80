import { useState } from 'react';

interface ReplacedTexts<T> {
  /** What `restore` can bring back, in the order that it would. */
  readonly texts: readonly T[];
  readonly setTexts: (texts: readonly T[]) => void;
  /** Call it before a press replaces the field's text. */
  readonly keep: () => void;
  /** Shows the next text. The field's own goes to the back, so repeated presses reach every text and lose none. */
  readonly restore: () => void;
}

/**
 * Remembers the reader's texts that presses have replaced in a field.
 * @param own the field's text, or undefined if the reader didn't write it
 */
export function useReplacedTexts<T extends { readonly text: string }>(
  own: T | undefined,
  show: (restored: T) => void,
): ReplacedTexts<T> {
  const [kept, setTexts] = useState<readonly T[]>([]);
  const isOther = ({ text }: T): boolean => text !== own?.text;
  const texts = kept.filter(isOther);
  const current = own && own.text.trim() !== '' ? [own] : [];

  function restore(): void {
    const [next, ...rest] = texts;
    if (!next) return;
    setTexts([...rest, ...current]);
    show(next);
  }

  const keep = (): void => setTexts((earlier) => [...current, ...earlier.filter(isOther)]);
  return { texts, setTexts, keep, restore };
}
