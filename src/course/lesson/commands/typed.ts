import { Budget, BudgetSpent, Redis, shortReply, typedLine, type TypedLine } from '#engine/redis/index.ts';
import {
  MAX_LINK,
  SHELL_ADVICE,
  commandAction,
  encodeSession,
  isDisguisedShellLine,
  linkOfState,
  noteAction,
  shareSession,
} from '#engine/replay/index.ts';

/** A line that has run. */
export interface Answered {
  readonly command: string;
  readonly comment: string;
  /** As redis-cli prints it; left out where there was no command. */
  readonly reply?: string | undefined;
}

const BAD_QUOTES = 'Invalid argument(s): a closing quote is missing, or needs a space after it.';

/** The lines of a block; empty ones are left out. */
export function typedLines(code: string): TypedLine[] {
  return code
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map(typedLine);
}

interface RunOptions {
  /** Commands that have run already, for their effect. */
  readonly before?: string;
  /** Gives Unix time in ms. Left out: time stands still at 0. */
  readonly now?: () => number;
}

/** What the commands of a block may spend, and how much is printed: no page is kept from answering for longer. */
const MAX_UNITS = 100_000;
const MAX_LINES = 1_000;
const MAX_REPLY = { elements: 200, bytes: 20_000 };

/** Runs a block of commands on an empty Redis of its own, as far as a page has time and room for it. */
export function runTyped(code: string, options: RunOptions = {}): Answered[] {
  return runOn(new Redis({ now: options.now ?? (() => 0) }), code, options.before);
}

function runOn(redis: Redis, code: string, before = ''): Answered[] {
  redis.budget = new Budget(MAX_UNITS);
  const answered: Answered[] = [];
  let printed = 0;
  try {
    for (const { words } of typedLines(before)) if (words?.length) redis.call(...words);
    for (const { command, comment, words } of typedLines(code)) {
      if (printed > MAX_LINES) return [...answered, stopped(`the output is longer than ${MAX_LINES} lines`)];
      const reply = isDisguisedShellLine(command) ? `Not run: ${SHELL_ADVICE}` : replyTo(redis, words);
      printed += reply?.split('\n').length ?? 1;
      answered.push({ command, comment, reply });
    }
  } catch (error) {
    if (!(error instanceof BudgetSpent)) throw error;
    return [...answered, stopped('the next command would exceed this block’s computation limit')];
  }
  return answered;
}

function stopped(why: string): Answered {
  return { command: '', comment: `# Stopped here: ${why}.` };
}

function replyTo(redis: Redis, words: readonly string[] | undefined): string | undefined {
  if (!words) return BAD_QUOTES;
  return words.length === 0 ? undefined : shortReply(redis.call(...words), MAX_REPLY);
}

/** The link text of a playground in which a block of commands has run; of too long a block, only what it left behind. */
export function sessionOf(code: string, before = ''): string {
  const log = typedLines(`${before}\n${code}`).flatMap(({ command, words }) => {
    if (isDisguisedShellLine(command)) return [noteAction('A shell command was left out.')];
    return words?.length ? [commandAction(words)] : [];
  });
  const link = encodeSession(shareSession(log));
  if (link.length <= MAX_LINK) return link;
  const redis = new Redis();
  runOn(redis, code, before);
  return linkOfState(redis);
}
