/** Shares `sessionStorage` between the text that a tool shows and the texts behind its Restore button. */
import { forgetText, keepText } from './kept-text.ts';

/** Roughly how many characters a browser stores for the whole site. */
const QUOTA = 5_200_000;
/** Replaced texts take only this much of the free space, so that other pages can still keep theirs. */
const SHARE = 0.9;
const SUFFIX = '-replaced';

/** The name under which a tool's replaced texts are kept. */
export const replacedName = (name: string): string => name + SUFFIX;

/**
 * Keeps the text on screen, and then the newest replaced texts that fit beside it.
 * @param replaced newest first
 * @param join turns those that fit into one text
 */
export function keepWithReplaced(
  name: string,
  text: string | undefined,
  replaced: readonly string[],
  join: (texts: string[]) => string,
): void {
  const ownName = replacedName(name);
  keepText(ownName, undefined);
  if (!keepText(name, text) && text!.length < QUOTA) {
    // The text on screen matters more than what another tool or visit replaced.
    for (const [key] of storedItems()) if (key.endsWith(SUFFIX)) forgetText(key);
    keepText(name, text);
  }
  const used = storedItems().reduce((sum, [key, value]) => sum + (key === ownName ? 0 : value.length), 0);
  // A browser may have a smaller quota, so a refusal is tried again with less.
  for (let room = (QUOTA - used) * SHARE; ; room /= 2) {
    const texts = fitting(replaced, room);
    if (texts.length === 0 || keepText(ownName, join(texts))) return;
  }
}

/** Skips a text that is too long for the remaining room, because an older one may still fit. */
function fitting(texts: readonly string[], room: number): string[] {
  let left = room;
  return texts.filter(({ length }) => {
    if (length >= left) return false;
    left -= length + 1;
    return true;
  });
}

function storedItems(): [key: string, value: string][] {
  try {
    return Array.from({ length: sessionStorage.length }, (_, index) => {
      const key = sessionStorage.key(index)!;
      return [key, sessionStorage.getItem(key)!];
    });
  } catch {
    return []; // Storage is blocked.
  }
}
