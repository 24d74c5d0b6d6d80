/** Keeps the reader's texts through a reload or Back. They are private, so they never go to `localStorage`. */
import { useEffect, useEffectEvent } from 'react';
import { isLinkText } from '#lib/link-envelope.ts';
import { keepWithReplaced, replacedName } from '#ui/kept-replaced.ts';
import { keptText, onLeave } from '#ui/kept-text.ts';
import type { PageInput } from './use-input.ts';

const INPUT_KEY = 'inspected';

const writeInput = ({ pastedAt, text }: PageInput): string => `${pastedAt} ${text}`;

/** Reads a saved text. Returns undefined if it is damaged. */
export function readInput(saved = ''): PageInput | undefined {
  const [, pastedAt, text] = /^(\d+) ([^]*)$/.exec(saved) ?? [];
  return text === undefined ? undefined : { text, pastedAt: Number(pastedAt), source: 'restored' };
}

/** @param replaced the texts behind “Restore text”, newest first */
export function useSavedInput(
  input: PageInput,
  restore: (input: PageInput) => void,
  replaced: readonly PageInput[],
  restoreReplaced: (inputs: PageInput[]) => void,
): void {
  const keep = useEffectEvent(() => {
    const own = input.text === '' ? undefined : writeInput(input);
    // A link’s text would come back as the reader’s own, and its connection would then be trusted.
    const text = input.source === 'link' ? keptText(INPUT_KEY) : own;
    const items = replaced.map((one) => JSON.stringify(writeInput(one)));
    keepWithReplaced(INPUT_KEY, text, items, (fitting) => `[${fitting.join()}]`);
  });
  useEffect(() => {
    const saved = readInput(keptText(INPUT_KEY));
    if (saved && !isLinkText(location.hash.slice(1))) restore(saved);
    restoreReplaced(readInputs(keptText(replacedName(INPUT_KEY))));
    return onLeave(() => keep());
  }, [restore, restoreReplaced]);
}

/** Reads the saved texts that presses replaced. Returns none if they are damaged. */
export function readInputs(saved = '[]'): PageInput[] {
  try {
    return (JSON.parse(saved) as string[]).flatMap((one) => readInput(one) ?? []);
  } catch {
    return [];
  }
}
