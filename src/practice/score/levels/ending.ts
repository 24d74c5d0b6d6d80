/** What the reader is told and offered on solving the last of the basic levels, or the last of all. */
import { list } from '#lib/words.ts';
import { LEVELS, type Level } from './levels.ts';

export interface Ending {
  readonly text: string;
  /** Labels the link to the next tab. */
  readonly nextLabel: string;
}

const LAST_BASIC = LEVELS.findLast(({ readFirst }) => !readFirst);

/** @param solved the ids of the solved levels */
export function findEnding(level: Level, solved: ReadonlySet<string>): Ending | undefined {
  const earlier = LEVELS.slice(0, LEVELS.indexOf(level));
  const unsolved = earlier.flatMap(({ id }, index) => (solved.has(id) ? [] : String(index + 1)));
  if (level === LAST_BASIC) {
    const rest = unsolved.length === 1 ? `Level ${unsolved[0]} is` : `Levels ${list(unsolved)} are`;
    const text = unsolved.length === 0 ? 'You’ve finished the basics.' : `${rest} still unsolved.`;
    return { text, nextLabel: 'Try the harder levels' };
  }
  if (level !== LEVELS.at(-1)) return undefined;
  const text = unsolved.length === 0 ? 'You’ve solved every level.' : 'That was the last level.';
  return { text, nextLabel: 'Check your own' };
}
