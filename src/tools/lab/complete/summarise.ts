import { code, list } from '#lib/words.ts';

const MAX_NAMES = 4;

const shorten = (names: readonly string[]): readonly string[] =>
  names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), `${names.length - MAX_NAMES + 1} others`] : names;

export function describeGuesses(guesses: readonly string[]): string | undefined {
  if (guesses.length === 0) return undefined;
  const names = list(shorten([...new Set(guesses)].map(code)));
  const assertion = guesses.find((name) => name === 'expect' || name === 'chai');
  const warning = assertion ? ` The stand-in for ${code(assertion)} checks nothing, so a false assertion passes.` : '';
  return `The lab cannot see the real ${names}, so it guesses values and uses default options. Your own code may behave differently.${warning}`;
}

/** Joins phrases of one kind, so that "a worker for `a`" and "a worker for `b`" become "workers for `a` and `b`". */
export function summarise(additions: readonly string[]): string[] {
  const groups = new Map<string, string[]>();
  for (const addition of new Set(additions)) {
    const [, noun = addition, name] = /^a ([\w-]+) for (`.*`)$/.exec(addition) ?? [];
    groups.set(noun, name ? [...(groups.get(noun) ?? []), name] : []);
  }
  return [...groups].map(([noun, names]) => {
    if (names.length === 0) return noun;
    if (names.length === 1) return `a ${noun} for ${list(names)}`;
    return `${noun}s for ${list(shorten(names))}`;
  });
}
