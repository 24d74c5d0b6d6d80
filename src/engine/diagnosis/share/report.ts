import { asCode, formatUtc } from '../format.ts';
import type { Findings } from '../pipeline.ts';
import type { Subject } from '../verdict/index.ts';

/** How much of the transcript a report quotes. The length leaves room for a whole snapshot. */
const MAX_LINES = 60;
const MAX_LENGTH = 40_000;

/**
 * Formats the findings as Markdown for an issue or a chat.
 * @param site the site’s URL, without a trailing slash
 */
export function formatReport(
  { now, headline, subjects }: Findings,
  transcript: string,
  site: string,
  isRedacted: boolean,
): string {
  const excerpt = transcript.slice(0, MAX_LENGTH).split('\n', MAX_LINES).join('\n');
  const quoted = codeBlock(excerpt === transcript ? excerpt : `${excerpt}\n… (shortened)`);
  return [
    ...(subjects.length > 0 ? subjects.flatMap((subject) => formatSubject(subject, site)) : [escapeProse(headline)]),
    transcript &&
      `<details><summary>Input as of ${formatUtc(now) ?? 'an unknown time'}</summary>\n\n${quoted}\n\n</details>`,
    isRedacted && 'This report is redacted. Ids and some names are aliases, and unrecognised scores are rounded.',
    `Created with the Time, Delay & Priority [inspector](${site}/inspect/).`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function formatSubject({ queue, diagnoses, vitals, notRuledOut, commands }: Subject, site: string): string[] {
  return [
    ...(queue ? [`Queue ${asCode(queue.name)}`] : []),
    ...diagnoses.map(({ title, caveat, evidence, fix, lesson }) =>
      [
        `**${escapeProse(title)}**`,
        ...[caveat, ...evidence, fix].filter((text) => text !== undefined).map(escapeProse),
        ...(lesson ? [`[Read the explanation](${site}${lesson})`] : []),
      ].join(' '),
    ),
    ...(vitals
      ? [vitals.map(({ label, state, value }) => `- ${label}: **${state}**. ${escapeProse(value)}.`).join('\n')]
      : []),
    ...(notRuledOut.length > 0
      ? ['Not ruled out:', notRuledOut.map(({ text }) => `- ${escapeProse(text)}`).join('\n')]
      : []),
    ...(commands.length > 0 ? [codeBlock(commands.map(({ line }) => line).join('\n'))] : []),
  ];
}

/** Escapes Markdown outside code spans. Names are inside them, and `asCode` has escaped their backticks and newlines. */
function escapeProse(sentence: string): string {
  return sentence.replace(/(`[^`]+`)|[\\`*_<>[\]|~&]/g, (char, code?: string) => code ?? `\\${char}`);
}

/** Uses a fence longer than any in the text. */
function codeBlock(text: string): string {
  const longest = (text.match(/`{3,}/g) ?? []).reduce((most, fence) => Math.max(most, fence.length), 2);
  const fence = '`'.repeat(longest + 1);
  return `${fence}\n${text}\n${fence}`;
}
