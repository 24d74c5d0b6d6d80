/** The markup of a card's sentences: backticks for code, `[text](path)` for links, and the helpers below. */
import { formatTime } from '#lib/time.ts';
import { list } from '#lib/words.ts';
import type { JobState } from '#ui/drawing/cast/job-shapes.ts';

/** The kinds of value that have their own colour in the figures. */
export type Tone = 'priority' | 'arrival' | 'due';

export type Part =
  | { readonly kind: 'text' | 'code' | 'score' | Tone; readonly text: string }
  | { readonly kind: 'job'; readonly text: string; readonly state: JobState }
  | { readonly kind: 'link'; readonly text: string; readonly path: string };

export const value = (kind: Tone | 'score', text: string | number): string => `{${kind}|${text}}`;

/** The due time of a scheduled run, to the minute. @param ms Unix time */
export const runTime = (ms: string | number): string => value('due', formatTime(Number(ms), 'minute'));

/** A job, drawn beside its name. */
export const job = (name: string, state: JobState = 'waiting'): string => `{job|${name}|${state}}`;

/** Several jobs, as in "a, b and c". */
export const jobs = (names: readonly string[], state?: JobState): string => list(names.map((name) => job(name, state)));

/** Splits a sentence into its plain and marked parts. */
export function parseMarkup(sentence: string): Part[] {
  // With a capturing group, the marked parts are at the odd indices.
  return sentence.split(/(`[^`]+`|\{\w+\|[^}]+\}|\[[^\]]+\]\([^)]+\))/).map((text, index): Part => {
    if (index % 2 === 0) return { kind: 'text', text };
    const inner = text.slice(1, -1);
    if (text.startsWith('`')) return { kind: 'code', text: inner };
    if (text.startsWith('[')) {
      const [label = '', path = ''] = inner.split('](');
      return { kind: 'link', text: label, path };
    }
    const [kind, name = '', state] = inner.split('|');
    return kind === 'job' ? { kind, text: name, state: state as JobState } : { kind: kind as Tone, text: name };
  });
}
