import { withoutDeeper } from './course-files.ts';
import { quotedCode, quotedQuestions } from './quoted-text.ts';

const WORDS_PER_MINUTE = 200;
const CODE_LINES_PER_MINUTE = 15;
/** Includes reading the figure's labels. */
const FIGURE_MINUTES = 1.5;
/** Time to think about a question, after reading it. */
const ANSWER_MINUTES = 0.5;
const CRON_MINUTES = 0.5;
const SCRIPT_CARD_MINUTES = 1;

/** A fenced block, or a prop that holds a template literal. */
const LITERAL = /```[^\n]*\n(.*?)```|(\w+)=\{(?:String\.raw)?`(.*?)`\}/gs;

/** Counts words or lines, apart from those that are only punctuation. */
const countParts = (texts: readonly string[], separator: RegExp): number =>
  texts.flatMap((text) => text.split(separator)).filter((part) => /\w/.test(part)).length;

/** Estimates the whole minutes that a lesson takes, leaving out its `<Deeper>` section and its exercise. */
export function estimateMinutes(mdx: string): number {
  const mainLine = withoutDeeper(mdx).replace(/^\s*---.*?\n---/s, '');
  const markup = mainLine.replaceAll(LITERAL, '').replaceAll(/^import [^;]+;/gm, '');
  const listings = [...mainLine.matchAll(LITERAL)].map(
    ([, fenced, prop, value]) => (prop === 'code' ? value : fenced) ?? '',
  );
  const questions = quotedQuestions(markup);
  const words = countParts([markup.replaceAll(/<\/?[a-z][^>]*>/gi, ''), ...questions.map(({ prose }) => prose)], /\s+/);
  const lines = countParts([...listings, ...quotedCode(mainLine), ...questions.map(({ code }) => code)], /\n/);
  const countTags = (tag: RegExp): number => markup.match(tag)?.length ?? 0;
  const minutes =
    words / WORDS_PER_MINUTE +
    lines / CODE_LINES_PER_MINUTE +
    questions.length * ANSWER_MINUTES +
    countTags(/\sclient:(?:visible|load|idle)\b/g) * FIGURE_MINUTES +
    countTags(/<ScriptCard\b/g) * SCRIPT_CARD_MINUTES +
    countTags(/<Cron\b/g) * CRON_MINUTES;
  return Math.max(1, Math.round(minutes));
}
