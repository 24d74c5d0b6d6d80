import { hasQueueFields, returnsData, type CommandContext, type PasteLines } from './paste-lines.ts';
import type { Entry } from './entries.ts';
import { roleOfField, splitFragments, type Role } from './fragments.ts';
import { matchPattern, mayContainMessage, type Match } from './match.ts';

export interface FoundMessage extends Match {
  /** `job` if it is recorded as a job's failure, and `output` if it is in a log or a command's reply. */
  readonly source: 'output' | 'job';
}

/** How shared copies introduce a message. */
export const SOURCE_LABELS = { output: 'Reported message: ', job: 'Reported job failure: ' } as const;

const CLI_ERROR = /\(error\) |^(?:ERROR,"|error:"|\{:error, )/;
const RAW_ERROR = /^-?(?:[\w.:]*Error: )?(?:[A-Z]{3,} |Could not connect )/;
const LOG_WORD =
  /(?:Error|Exception|Warning)\b[:\] ]|\b(?:ERROR|WARN|WARNING|IMPORTANT)\b|\b(?:error|warn|failed|BullMQ|\w*sh): |-cli\b|^I\/O error/;
/** An element of a reply, a line of MONITOR, or a member with its score. */
const DATA_ROW =
  /^\d+[)#~] +(?:["(]|\d+[)#~] )|^\d{10}\.\d+ \[|^\d{10,16}[,;\t]|[\s,;|](?<!job |: )"?\d{10,16}[\s"|]{0,3}$/;
const ROW_LABEL = /^[|│ ]{0,4}(\w+)(?:[\t ,:|│]{1,40})/;
const LONE_FIELD = /^(?:\d+\) +){0,4}"?(\w+)"?$/;

/** The role of a whole entry that is a hash's value: its field is before it, above it or in the command. */
function roleOfValue(paste: PasteLines, { start, text }: Entry, command: CommandContext | undefined): Role | undefined {
  const isRequested = command?.replyLine !== undefined && /^hm?get$/i.test(command.words[0] ?? '');
  const names = [
    isRequested ? command.words[2 + start - command.replyLine!] : undefined,
    LONE_FIELD.exec(paste.line(start - 1))?.[1],
    ROW_LABEL.exec(text)?.[1],
  ];
  // Capitalised words start sentences, such as “Data import failed”.
  return names
    .map((name) => (name && /^[a-z]/.test(name) ? roleOfField(name) : undefined))
    .find((role) => role && role !== 'message');
}

function findIn(text: string, source: FoundMessage['source']): FoundMessage[] {
  const match = matchPattern(text);
  return match ? [{ ...match, source }] : [];
}

/** Finds the known messages in an entry, and blanks the entry unless the next parser needs it. */
export function extractErrors(paste: PasteLines, entry: Entry): readonly FoundMessage[] {
  const { start, end, text, hasStack } = entry;
  if (!mayContainMessage(text)) return [];
  for (const source of ['output', 'job'] as const) {
    if (!text.startsWith(SOURCE_LABELS[source])) continue;
    const found = findIn(text.slice(SOURCE_LABELS[source].length), source);
    if (found.length > 0) paste.blank(start, end);
    return found;
  }

  const command = paste.commandAt(start);
  const role = roleOfValue(paste, entry, command);
  const marker = CLI_ERROR.exec(text);
  if (marker && !/["{]/.test(text.slice(0, marker.index))) return findIn(text, 'output');
  if (role === 'failure') return findIn(text.replace(/^(?:\d+\) +)?"/, ''), 'job');
  if (command?.replyLine === start && command.words.length > 0 && RAW_ERROR.test(text)) return findIn(text, 'output');
  if (role === 'data') return [];

  // Typed commands and the values that they return may quote any message.
  const isTyped = command?.line === start && !/not (?:found|recognized)|Unknown command/.test(text);
  const isLogLine =
    hasStack || LOG_WORD.test(isTyped ? text.replace(/-cli\b|["'].*/g, '') : text.replace(/["{].*/s, ''));
  const isData =
    !isLogLine && (isTyped || returnsData(command) || DATA_ROW.test(text) || /^\d{10,16}$/.test(paste.line(end)));
  const isJob = hasQueueFields(text);
  const found: FoundMessage[] = [];
  for (const fragment of splitFragments(text, mayContainMessage)) {
    // Loggers have a `stacktrace` field too.
    if (fragment.role === 'failure')
      found.push(...findIn(fragment.text, !isJob && text.includes('"level"') ? 'output' : 'job'));
    else if (fragment.role !== 'data' && !isData) found.push(...findIn(fragment.text, 'output'));
  }
  if (found.length > 0 && found.every(({ source }) => source === 'output') && (hasStack || !isJob))
    paste.blank(start, end);
  // A dumped error repeats its code without the port that identifies the service.
  const hasPort = found.some(({ id }) => id === 'redis-refused' || id === 'other-service');
  return hasPort ? found.filter(({ id }) => id !== 'refused') : found;
}

/** Blanks the source excerpt and the version that Node prints around an uncaught error. */
export function blankCrashReport(paste: PasteLines): void {
  for (let at = 0; at < paste.lines.length; at += 1) {
    const line = paste.line(at);
    if (line.startsWith('Node.js v')) paste.blank(at);
    else if (/^\^+$/.test(line) && /:\d+$/.test(paste.line(at - 2))) paste.blank(at - 2, at + 1);
  }
}
