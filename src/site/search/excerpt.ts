import type { Section } from './sections.ts';
import { termsOf } from './vocabulary.ts';

const LENGTH = 30;

export interface ExcerptWord {
  readonly text: string;
  readonly isMatch: boolean;
}

/** The passage with the most distinct search terms, from the start of a sentence where possible. */
export function excerptOf(section: Section, terms: ReadonlySet<string>): ExcerptWord[] {
  const hitsIn = (text: string): string[] => termsOf(text).filter((term) => terms.has(term));
  const isInCode = hitsIn(section.text).length === 0 && hitsIn(section.code).length > 0;
  const words = (isInCode ? section.code : section.text).split(' ');
  const hits = words.map(hitsIn);
  const scores = words.map((_, index) => {
    const startsSentence = index === 0 || /[.?!]”?$/.test(words[index - 1]!);
    return new Set(hits.slice(index, index + LENGTH).flat()).size * (startsSentence ? 2 : 1);
  });
  const start = scores.indexOf(Math.max(...scores));
  const excerpt = words
    .slice(start, start + LENGTH)
    .map((text, index) => ({ text, isMatch: hits[start + index]!.length > 0 }));
  return start + LENGTH < words.length ? [...excerpt, { text: '…', isMatch: false }] : excerpt;
}
