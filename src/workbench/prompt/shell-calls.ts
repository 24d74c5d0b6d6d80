import { parseCliArguments, shellWords, splitPrompt } from '#engine/diagnosis/index.ts';
import { formatCommand, quote, toBytes } from '#engine/redis/index.ts';
import { hasMisplacedLogin, SHELL_ADVICE } from '#engine/replay/index.ts';

export interface ShellCalls {
  /** The words of each command, as byte strings. Undefined if a quote is never closed. */
  readonly commands: readonly (readonly string[])[] | undefined;
  /** Why the line only works in a real shell. */
  readonly refusal?: string;
}

/** Options with which redis-cli runs no command of the reader’s. */
const MODE = /^--(?:scan|pipe|stat|rdb|cluster|bigkeys|memkeys|hotkeys|latency|replica|help|version)/;
const SUBSTITUTION = /\$(?:[({a-z_]|\d$)/i;

/**
 * Reads the commands that a shell’s line gives to redis-cli, including those after `;` or `&&`.
 * @param text what follows the first `redis-cli`
 */
export function readShellCalls(text: string): ShellCalls {
  const commands: string[][] = [];
  for (let left: string | undefined = text.replaceAll('\\\n', ''); left !== undefined;) {
    const { words, rest, isOpen } = shellWords(left);
    if (isOpen) return { commands: undefined };
    const { options, command } = parseCliArguments(words);
    if (options.has('--eval')) return { commands, refusal: explainEvalFile(command) };
    const source = left.slice(0, left.length - rest.length);
    if (/^`\w/.test(rest) || (command.some((word) => SUBSTITUTION.test(word)) && expands(source)))
      return {
        commands,
        refusal:
          'the playground has no shell to expand a variable or run another program. Write the value in its place.',
      };
    if (hasMisplacedLogin(withQuotes(command, source))) return { commands, refusal: SHELL_ADVICE };
    if (![...options.keys()].some((option) => MODE.test(option))) commands.push(command.map(toBytes));
    const next = /^[^#]*?(?:;|&&|\|\|)/.exec(rest);
    const split = next ? splitPrompt(rest.slice(next[0].length)) : undefined;
    left = split?.kind === 'call' ? split.rest : undefined;
  }
  return { commands };
}

/** Rebuilds a call’s command as a line, quoting each word that was quoted or escaped in the `source`. */
function withQuotes([name = '', ...args]: readonly string[], source: string): string {
  const bare = new Set(source.slice(source.indexOf(name)).split(/\s+/));
  return [name, ...args.map((word) => (bare.has(word) ? word : quote(toBytes(word))))].join(' ');
}

/** Whether a shell would expand part of a line, which it doesn’t do in single quotes or after a backslash. */
function expands(source: string): boolean {
  return source
    .replaceAll(/\\./g, '')
    .replaceAll(/("[^"]*")|'[^']*'/g, '$1')
    .includes('$');
}

/** Shows the `EVAL` that matches `--eval FILE KEYS , ARGUMENTS`. */
function explainEvalFile(words: readonly string[]): string {
  const keyCount = words.includes(',') ? words.indexOf(',') : words.length;
  const rest = formatCommand([String(keyCount), ...words.toSpliced(keyCount, 1).map(toBytes)]);
  return `--eval reads a Lua file, which the playground can’t open. Paste the script itself, or run it as EVAL "your script" ${rest}.`;
}
