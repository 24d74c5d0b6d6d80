import type { Snapshot } from '../snapshot/schema.ts';
import { findConnection } from './connection.ts';
import { readPaste } from './index.ts';
import { checkSize } from './limits.ts';
import { findLuaScript } from './lua.ts';
import { extractMessages, type FoundMessages } from './messages.ts';
import type { Paste } from './paste.ts';
import { extractSnapshots } from './snapshot.ts';
import { findSourceCode } from './source-code.ts';

/** Everything that was recognised in the reader’s text. */
export interface ParsedInput {
  /** The latest snapshot of each queue. */
  readonly snapshots: readonly Snapshot[];
  readonly messages: FoundMessages;
  /** The remaining commands and replies. */
  readonly paste: Paste;
  /** Why the input, or a snapshot in it, could not be read. */
  readonly error?: string | undefined;
}

const LUA_SCRIPT = 'This looks like a Lua script. Paste it into the playground to run it.';
const EVAL_FILE = /^.{0,200}-cli .{0,200}--eval .{1,500}$/;
const NO_SCRIPT_OUTPUT = 'This command runs a Lua file. Paste its output here, or the script into the playground.';

/** Source code is set aside, because its strings and objects can look like errors and jobs. */
export function parseInput(text: string): ParsedInput {
  const tooLarge = checkSize(text);
  if (tooLarge) return { ...parseInput(''), error: tooLarge };
  if (findLuaScript(text)) return { ...parseOutput(''), error: LUA_SCRIPT };
  if (EVAL_FILE.test(text.trim())) return { ...parseOutput(''), error: NO_SCRIPT_OUTPUT };
  const code = findSourceCode(text);
  const parsed = parseOutput(text);
  if (!code) return parsed;
  const hasData = code.mayBeData && parsed.paste.replies.some(({ content }) => content.kind !== 'unanswered');
  const messages = { messages: extractMessages(code.withoutStrings).messages, server: {} };
  const kept = code.isAlone && !hasData ? { ...parseOutput(''), messages } : parsed;
  const { replies, problems } = kept.paste;
  return { ...kept, paste: { ...kept.paste, problems: replies.length > 0 ? problems : [], code: code.text } };
}

/** Runs the parsers from the strictest to the most lenient. Each sees only what the ones before it left. */
function parseOutput(text: string): ParsedInput {
  const { snapshots, problems, rest: withoutSnapshots } = extractSnapshots(text);
  const { rest, ...messages } = extractMessages(withoutSnapshots);
  const paste = readPaste(rest);
  const oldestFirst = snapshots.toSorted((a, b) => (a.now ?? 0) - (b.now ?? 0));
  const hasFindings = [snapshots, problems, messages.messages, Object.keys(messages.server)].some(
    ({ length }) => length > 0,
  );
  return {
    snapshots: [...new Map(oldestFirst.map((snapshot) => [snapshot.queue, snapshot])).values()],
    messages,
    paste: hasFindings
      ? {
          ...paste,
          // The rest of a log or terminal is expected to be unrecognised.
          problems: paste.replies.length > 0 ? paste.problems : [],
          connection: findConnection(text.split(/\r?\n/)),
        }
      : paste,
    error: problems[0]?.message,
  };
}
