import { toText } from '#engine/redis/index.ts';
import { cleanText } from './clean.ts';
import { unescaped } from './text.ts';

const ENTITIES: Readonly<Record<string, string>> = { gt: '>', lt: '<', quot: '"', '#39': "'", amp: '&' };
/** A record from Docker's json-file log driver. */
const DOCKER_LOG = /^\{"log":"([^"\\]*(?:\\.[^"\\]*)*)",.*"time":"([^"]*)"\}$/gm;
/** A CSV row with a timestamp and a JSON message. */
const EXPORTED_LOG = /^"?(\d{4}-\d\d-\d\d[^,"]*)"?,"(\{"".*\})"$/gm;
/** An object that is wrapped in Markdown’s single backticks. */
const INLINE_OBJECT = /^`(\[?\{[^`]*)`$/gm;
const OPENS_WITH_SMART_QUOTE = /(?:^|[\s,[(:)])[“‘]/m;

/** The start of a redis-cli line: an element, a typed value or a prompt. */
const TERMINAL = String.raw`\d+[)#~] |\([a-z]|\S*\d> `;
/** Prefixes that logs, emails and chats add to each line. */
const PREFIXES = [
  // A Markdown or email quote.
  String.raw`>(?: ?>)* ?`,
  // A file, container or process name, a list or line number, or a chat's timestamp and author.
  String.raw`(?:[\w/-]{1,99}\.(?:txt|log|out):\d+:|[\w./-]{1,99}[-_]\d{1,9} *\| |\[(?:pod\/)?[\w./-]{1,99}\] (?!=> )|\d{1,5}(?:\|[\w-]{1,99} *\| |\. |[ \t]+(?=${TERMINAL}))|\[\d[\d./, :]{5,22}(?: ?[AP]M)?\] [^:>"]{1,40}: (?=${TERMINAL}))`,
  // A log timestamp and level.
  String.raw`(?:\[?\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?\]?|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d(?: \S+ [\w.-]+(?:\[\d+\])?:)?|\[?\d\d:\d\d:\d\d(?:[.,]\d+)?\]?) (?: *\[?(?:TRACE|DEBUG|INFO|LOG|WARN|ERROR)\]?:? +)?`,
  // A code comment.
  String.raw`(?:\/\/|#) `,
  // IPython prompts and added lines in a diff.
  String.raw`(?:In|Out) ?\[\d+\]: `,
  String.raw`\+(?!-)`,
  // A Markdown bullet.
  '[-*•] ',
];
const IS_WRAPPED = new RegExp(String.raw`^[ \t]*(?:${PREFIXES.join('|')})`, 'im');
const WRAPPERS = PREFIXES.map((source) => ({
  /** Prefixes can be nested. */
  anywhere: new RegExp(String.raw`(?:^|[>|\]] ?)[ \t]*${source}`, 'im'),
  atStart: new RegExp(String.raw`^[ \t]*${source}`, 'i'),
}));

/** Normalises and splits the text. `pasted` keeps each line's log, email or chat prefix, and `lines` drops it. */
export function linesOf(text: string): { readonly pasted: readonly string[]; readonly lines: readonly string[] } {
  const plain = straightenQuotes(cleanText(decodeEntities(unwrapLogExport(text)).replace(INLINE_OBJECT, '$1')));
  const wrappers = IS_WRAPPED.test(plain) ? WRAPPERS.filter(({ anywhere }) => anywhere.test(plain)) : [];
  const pasted = plain.replaceAll(/\r{1,3}\n|\r/g, '\n').split('\n');
  let lines: readonly string[] = pasted;
  // Two passes handle prefixes that are nested in a different order.
  for (const { atStart } of [...wrappers, ...wrappers]) lines = stripPrefix(lines, atStart);
  return { pasted, lines };
}

/** Converts exported log records to plain timestamped lines. */
function unwrapLogExport(text: string): string {
  if (text.includes('{"log":'))
    return text.replace(DOCKER_LOG, (_, log: string, time: string) => `${time} ${toText(unescaped(log)).trimEnd()}`);
  if (!text.includes('"{""')) return text;
  return text.replace(EXPORTED_LOG, (_, time: string, object: string) => `${time} ${object.replaceAll('""', '"')}`);
}

/** Some issue trackers and emails leave HTML entities in the text. */
function decodeEntities(text: string): string {
  const isPage = text.includes('&') && /(?:^|\d)&gt; |^ *\d+\) &quot;/m.test(text);
  return isPage ? text.replace(/&(gt|lt|quot|#39|amp);/g, (_, name: string) => ENTITIES[name]!) : text;
}

/** Undoes smart quotes. A line that still has straight quotes was not converted, so it is left alone. */
function straightenQuotes(text: string): string {
  if (!OPENS_WITH_SMART_QUOTE.test(text)) return text;
  return text.replace(/^[^"\r\n‘’“”]*[‘’“”][^"\r\n]*$/gm, (line) =>
    /[“”]/.test(line) ? line.replace(/[“”]/g, '"') : line.replace(/[‘’]/g, "'"),
  );
}

/** Strips a prefix only if a neighbouring line has it too, since a member can start with `>`. */
function stripPrefix(lines: readonly string[], wrapper: RegExp): readonly string[] {
  const prefixes = lines.map((line) => wrapper.exec(line)?.[0] ?? '');
  const isAlone = lines.filter((line) => line !== '').length === 1;
  function hasNeighbour(at: number, step: number): boolean {
    let other = at + step;
    // A removed stack trace leaves blank lines between a log's records. A bare `>` there is more likely a prompt.
    while (lines[other] === '' && /\w/.test(prefixes[at]!)) other += step;
    return Boolean(prefixes[other]);
  }
  return lines.map((line, at) =>
    prefixes[at] && (isAlone || hasNeighbour(at, -1) || hasNeighbour(at, 1)) ? line.slice(prefixes[at].length) : line,
  );
}
