/** Keeps the reader's texts through a reload or Back. They are private, so they never go to `localStorage`. */
import { useEffect, useEffectEvent } from 'react';
import { isLinkText } from '#lib/link-envelope.ts';
import { keepOnLeave, keptText } from '#ui/kept-text.ts';
import type { PageInput } from './use-input.ts';

const INPUT_KEY = 'inspected';
const REPLACED_KEY = 'inspected-replaced';
/** One large file must not fill the storage, which would then refuse the other texts too. */
const MAX_REPLACED_LENGTH = 1_000_000;

const writeInput = ({ pastedAt, text }: PageInput): string => `${pastedAt} ${text}`;

/** Reads a saved text. Returns undefined if it is damaged. */
export function readInput(saved = ''): PageInput | undefined {
  const [, pastedAt, text] = /^(\d+) ([^]*)$/.exec(saved) ?? [];
  return text === undefined ? undefined : { text, pastedAt: Number(pastedAt), source: 'restored' };
}

export function useSavedInput(input: PageInput, restore: (input: PageInput) => void): void {
  const getText = useEffectEvent(() => {
    // A link’s text would come back as the reader’s own, and its connection would then be trusted.
    if (input.source === 'link') return keptText(INPUT_KEY);
    return input.text === '' ? undefined : writeInput(input);
  });
  useEffect(() => {
    const saved = readInput(keptText(INPUT_KEY));
    if (saved && !isLinkText(location.hash.slice(1))) restore(saved);
    return keepOnLeave(INPUT_KEY, () => getText());
  }, [restore]);
}

export function useSavedReplaced(inputs: readonly PageInput[], restore: (inputs: PageInput[]) => void): void {
  const getText = useEffectEvent(() => {
    const saved = inputs.filter(({ text }) => text.length <= MAX_REPLACED_LENGTH).map(writeInput);
    return saved.length === 0 ? undefined : JSON.stringify(saved);
  });
  useEffect(() => {
    restore(readInputs(keptText(REPLACED_KEY)));
    return keepOnLeave(REPLACED_KEY, () => getText());
  }, [restore]);
}

/** Reads the saved texts that presses replaced. Returns none if they are damaged. */
export function readInputs(saved = '[]'): PageInput[] {
  try {
    return (JSON.parse(saved) as string[]).flatMap((one) => readInput(one) ?? []);
  } catch {
    return [];
  }
}
