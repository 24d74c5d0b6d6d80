import {
  commands,
  connectionCommands,
  dataCommands,
  findByName,
  isHelp,
  isHttp,
  refusalOf,
  splitArgs,
  toBytes,
  transactionCommands,
  type Callable,
} from '#engine/redis/index.ts';
import { count } from '#lib/words.ts';
import type { Action } from './action.ts';
import { commandAction, noteAction } from './session-link.ts';
import { isShareable, LEFT_OUT, passesForData } from './shareable.ts';
import { hasLoginOption } from './shell-syntax.ts';

/** Only the signatures, so that sharing needn't load Lua. A test compares them with the real commands. */
export const SCRIPT_SIGNATURES: Readonly<Record<string, Callable>> = {
  eval: { arity: -3 },
  eval_ro: { arity: -3 },
  evalsha: { arity: -3 },
  evalsha_ro: { arity: -3 },
  script: {
    arity: -2,
    subcommands: {
      load: { arity: 3 },
      exists: { arity: -3 },
      flush: { arity: -2 },
      help: { arity: 2 },
      kill: { arity: 2 },
    },
  },
};

const SCRIPTS_AND_TRANSACTIONS = { ...transactionCommands, ...SCRIPT_SIGNATURES };
const KNOWN = { ...commands, ...connectionCommands, ...SCRIPT_SIGNATURES };

/** Whether a typed line has a redis-cli login that must stay out of a session, because {@link shareSession} would share it. */
export const isDisguisedShellLine = (line: string): boolean =>
  passesForData(line, dataCommands, SCRIPTS_AND_TRANSACTIONS);

/** The same test for the command of a redis-cli call, which reads no options after the command's name. */
export const hasMisplacedLogin = (command: string): boolean =>
  hasLoginOption(command) && isShareable(splitArgs(toBytes(command)) ?? [], dataCommands, SCRIPTS_AND_TRANSACTIONS);

/** A playground session as others may see it. Notes replace the lines that aren't shareable, and the keys are the same. */
export function shareSession(log: readonly Action[]): Action[] {
  const shared: Action[] = [];
  let isInTransaction = false;
  /** How many lines the note at the end of `shared` stands for. */
  let omitted = 0;
  for (const action of log) {
    const words = action.name === 'run' ? wordsToShare(action.args.map(String), isInTransaction) : undefined;
    if (words?.length === 0) {
      if (omitted > 0) shared.pop();
      omitted += 1;
      shared.push(noteAction(`${count(omitted, 'line')} left out: only commands on data are shared.`));
    } else {
      omitted = 0;
      shared.push(words ? commandAction(words) : action);
      if (words) isInTransaction = isInTransactionAfter(words, isInTransaction);
    }
  }
  return shared;
}

/** The line itself, a stand-in that has the same effect on later commands, or no words if it has no such effect. */
function wordsToShare(words: readonly string[], isInTransaction: boolean): readonly string[] {
  const name = words[0]?.toLowerCase() ?? '';
  // The shell has a `watch` too, and the call that it repeats may log in.
  if (name === 'watch' && (words[1]?.startsWith('-') || words.some((word) => word.includes('redis-cli')))) return [];
  // A command's name on its own, such as RESET, has nothing to hide.
  if (isShareable(words, dataCommands, words.length === 1 ? KNOWN : SCRIPTS_AND_TRANSACTIONS)) return words;
  // A new connection forgets its database, transaction and watched keys.
  if (name === 'quit' || isHttp(name)) return ['QUIT', LEFT_OUT];
  if (!isInTransaction || isHelp(name)) return [];
  // A refused EXEC discards the transaction, and any other refused command makes it fail.
  if (name === 'exec') return ['EXEC', LEFT_OUT];
  const command = findByName(KNOWN, name);
  return command && !refusalOf(command, words) ? [] : [LEFT_OUT];
}

function isInTransactionAfter([name = '', ...args]: readonly string[], wasInTransaction: boolean): boolean {
  if (/^(?:exec|quit)$/i.test(name)) return false;
  if (args.length > 0) return wasInTransaction;
  return /^multi$/i.test(name) || (wasInTransaction && !/^(?:discard|reset)$/i.test(name));
}
