import * as v from 'valibot';
import { splitArgs, toBytes, toText } from '#engine/redis/index.ts';
import { SNAPSHOT_VERSION, snapshotSchema, type Snapshot } from '../snapshot/schema.ts';
import { asCode } from '../format.ts';
import { UnwrappedText } from './unwrapped-text.ts';

export interface ExtractedSnapshots {
  readonly snapshots: readonly Snapshot[];
  /** Lines are counted from 1. */
  readonly problems: readonly { readonly line: number; readonly message: string }[];
  /** The text, with the lines of snapshots and echoed commands blanked. */
  readonly rest: string;
}

/** Captures a backslash if redis-cli quoted the reply. */
const SNAPSHOT_START = /\{ ?(\\?)"queueSnapshot\\?" ?:/g;
const SNAPSHOT_FIELD =
  /"(?:stalledCheckTtl|hasIdCounter|(?:priorities|schedulers)Truncated|bullPaused|limiterTtl|hasMarker)\\?":/;
const SCRIPT_START = /-- ?queue-snapshot:/;
const COMMAND_END =
  /\{queueSnapshot ?= ?out\}(?:.{0,80}?' ?[1|].{0,700}?:meta'?|.{0,60}?"\)\))?|(--eval.{0,200}?(?:queue-snapshot\.lua|\/dev\/stdin)|-X ?script).{0,500}?:meta['"]?(?: ?< ?queue-snapshot\.lua)?/g;
const REPLY_START = /(?:> ){0,200}(?:\{ ?\\?"queueSnapshot|\(error\)|ERR |NOAUTH|NOPERM|Could not connect)/;
/** Some shells print all their continuation prompts on the line of the reply. */
const STACKED_PROMPTS = /^(?:[$#] )?(?:> ){2,200}/gm;
/** How far before the script to look for `redis-cli`, in characters. */
const MAX_OPTIONS_LENGTH = 500;
const MAX_PROBLEMS = 20;

const TRUNCATED =
  'This snapshot is incomplete. Copy all of the output, or add `> snapshot.json` to the command and open that file.';
const DAMAGED = 'This snapshot is damaged. Run the command again and paste its output unchanged.';
const NO_OUTPUT = 'This is the snapshot command without its output. Run it in a terminal and paste what it prints.';

/** Finds the snapshots in a paste, however redis-cli or the terminal formatted them. Never throws. */
export function extractSnapshots(text: string): ExtractedSnapshots {
  const paste = new UnwrappedText(text);
  const snapshots: Snapshot[] = [];
  const problems: { line: number; message: string }[] = [];
  const report = (offset: number, message: string): void => {
    if (problems.length < MAX_PROBLEMS) problems.push({ line: paste.lineAt(offset) + 1, message });
  };

  const starts = [...paste.text.matchAll(SNAPSHOT_START)];
  for (const [i, { index, 1: backslash }] of starts.entries()) {
    const candidate = paste.text.slice(index, starts[i + 1]?.index);
    const isQuoted = backslash !== '';
    const length = objectLength(candidate, isQuoted);
    const result = length === undefined ? TRUNCATED : decode(candidate.slice(0, length), isQuoted);
    if (typeof result === 'string') report(index, result);
    else snapshots.push(result);
    const quote = isQuoted ? 1 : 0;
    paste.blank(index - quote, index + (length === undefined ? candidate.length : length + quote));
  }

  const fragment = starts.length === 0 ? paste.text.search(SNAPSHOT_FIELD) : -1;
  if (fragment !== -1) {
    report(fragment, TRUNCATED);
    paste.blank(0, Math.max(fragment, paste.text.lastIndexOf('}')) + 2);
  }

  const commandEnd = blankCommands(paste);
  if (commandEnd !== undefined && snapshots.length + problems.length === 0) {
    const reply = paste.text.slice(commandEnd);
    if (/^(?:.{0,100}[$#%>❯])?$/.test(reply) && !/ERR|error|NO[A-Z]{4}|not /.test(reply))
      report(commandEnd - 1, NO_OUTPUT);
  }
  return {
    snapshots,
    problems,
    rest: commandEnd === undefined ? paste.rest() : paste.rest().replace(STACKED_PROMPTS, ''),
  };
}

/** Blanks every echo of the snapshot command, and returns the offset where the last one ends. */
function blankCommands(paste: UnwrappedText): number | undefined {
  let end: number | undefined;
  for (const { index, 0: ending, 1: fileOption } of paste.text.matchAll(COMMAND_END)) {
    const from = end ?? 0;
    const before = paste.text.slice(from, index);
    // The start of the script may have scrolled out of the terminal.
    const script = fileOption ? before.length : Math.max(0, before.search(SCRIPT_START));
    const client = before.lastIndexOf('-cli', script);
    const start = client !== -1 && script - client < MAX_OPTIONS_LENGTH ? Math.max(0, client - 'redis'.length) : script;
    end = index + ending.length;
    paste.blank(from + start, end);
  }
  // A terminal can drop the end of a long echo.
  const from = end ?? 0;
  const unfinished = paste.text.slice(from).search(SCRIPT_START);
  if (unfinished === -1) return end;
  const start = from + unfinished;
  const length = paste.text.slice(start).search(REPLY_START);
  end = length === -1 ? paste.text.length : start + length;
  paste.blank(start, end);
  return end;
}

/** The length of the JSON object at the start of the text, or undefined if it is never closed. */
function objectLength(text: string, isQuoted: boolean): number | undefined {
  let depth = 0;
  let isInString = false;
  let isEscaped = false;
  for (let at = 0; at < text.length; at += 1) {
    if (isQuoted && text[at] === '\\') at += 1;
    const char = text[at];
    if (isEscaped) isEscaped = false;
    else if (char === '"') isInString = !isInString;
    else if (isInString) isEscaped = char === '\\';
    else if (char === '{') depth += 1;
    else if (char === '}' && --depth === 0) return at + 1;
  }
  return undefined;
}

/** Returns the snapshot, or a message that says why it can’t be read. */
function decode(text: string, isQuoted: boolean): Snapshot | string {
  let value: unknown;
  try {
    const json = isQuoted ? toText(splitArgs(toBytes(`"${text}"`))?.[0] ?? '') : text;
    value = (JSON.parse(json) as { queueSnapshot: unknown }).queueSnapshot;
  } catch {
    return DAMAGED;
  }
  if (v.is(v.object({ version: v.number() }), value) && value.version > SNAPSHOT_VERSION)
    return `This snapshot is version ${value.version}, but this page reads version ${SNAPSHOT_VERSION}. Reload the page, or run the command shown here.`;
  const result = v.safeParse(snapshotSchema, value, { abortEarly: true });
  if (result.success) return result.output;
  return `${DAMAGED} The field ${asCode(v.getDotPath(result.issues[0]) ?? 'queueSnapshot')} is missing or invalid.`;
}
