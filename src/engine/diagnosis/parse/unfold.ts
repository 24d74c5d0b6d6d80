import { parseCommand } from './commands/command.ts';
import { rewriteCountLines } from './count-lines.ts';
import { COUNT } from './count.ts';
import { rewriteLabelledCounts } from './labelled-counts.ts';
import { dropLabels } from './queue-data.ts';

/** A line that also holds a second element, or both a command and its reply. */
const IS_FOLDED = /[^\s)] +2[)#] |^[^>]*>+ \S.* \((?:nil|integer|double|error|empty [a-z ]+)\)/;
/** Matches a quoted string, to skip it, or the space before an element, a scalar reply or a prompt. */
const FOLD =
  /"[^"\\]*(?:\\.[^"\\]*)*"|(?<=\S)(?<!\d[)#])\s+(?=\d+[)#] |\((?:nil|integer|error|empty [a-z ]+)\)|\S+:\d+(?:\[\d+\])?> )/g;

/** A command and its result on one line, as in notes and go-redis: `LLEN bull:mail:wait => 4`. */
const ANSWERED = new RegExp(
  String.raw`^[^\w"'([{]{0,9}((?:redis-cli )?[a-z]{3,16} [^\s"'\x60]{1,200}:[^\s\x60]{0,99}?(?: [^\s\x60]+){0,9}?)\x60?(?: *(?:# *)?(?:[=-]?>|=|→|\|)|:| returns| is) +([("[{].*$|${COUNT}(?=$|[\s,.;)])|nil|null)`,
  'i',
);

/** A key followed by its value: `bull:mail:wait [ '18', '17' ]`. */
const KEY_AND_VALUE = /^\s*([^\s"'([{]+:(?:wait|active|paused|delayed|prioritized|meta))[\s:=]+([([{].*[)\]}])\s*$/;

export interface Lines {
  readonly lines: readonly string[];
  /** Maps an index in `lines` to the index of the pasted line. */
  readonly pastedAt: (line: number) => number;
}

/** Restores line breaks that a chat or web page removed, and rewrites job counts and labels for the parsers. */
export function unfoldLines(pasted: readonly string[]): Lines {
  // Later entries win, so a label that names a queue is kept.
  const rewritten = new Map([...dropLabels(pasted), ...rewriteLabelledCounts(pasted), ...rewriteCountLines(pasted)]);
  if (
    rewritten.size === 0 &&
    !pasted.some((line) => IS_FOLDED.test(line) || ANSWERED.test(line) || KEY_AND_VALUE.test(line))
  )
    return { lines: pasted, pastedAt: (line) => line };
  const numbers: number[] = [];
  const lines = pasted.flatMap((line, at) => {
    const parts = rewritten.get(at) ?? splitLine(line);
    for (const _ of parts) numbers.push(at);
    return parts;
  });
  return { lines, pastedAt: (line) => numbers[line] ?? line };
}

function splitLine(line: string): readonly string[] {
  const [, command, answer] = ANSWERED.exec(line) ?? [];
  if (command && answer && parseCommand(command)) return [command, answer];
  const [, key, held] = KEY_AND_VALUE.exec(line) ?? [];
  if (key) return [`{"${key}": ${held}}`];
  if (!IS_FOLDED.test(line)) return [line];
  return line.replaceAll(FOLD, (found) => (found.startsWith('"') ? found : '\n')).split('\n');
}
