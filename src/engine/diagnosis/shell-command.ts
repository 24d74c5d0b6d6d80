import { toText } from '#engine/redis/index.ts';
import { PROGRAM } from './parse/commands/cli-options.ts';
import { OMITTED_WRAPPER } from './parse/container.ts';

/** The parts of a connection, as returned by `parseConnection`. */
export interface Client {
  /** A command such as `docker exec redis`; empty if redis-cli runs directly. */
  readonly container: readonly string[];
  readonly program: string;
  readonly options: readonly string[];
  /** Whether the reader reached redis-cli in a way that can’t be reproduced. */
  readonly isElsewhere: boolean;
}

export function splitConnection(connection: readonly string[] = []): Client {
  const words = connection.filter((word) => word !== OMITTED_WRAPPER);
  const at = words.findLastIndex((word, index) => PROGRAM.test(word) && !isOptionValue(words, index));
  return {
    container: words.slice(0, Math.max(at, 0)),
    program: words[at] ?? 'redis-cli',
    options: words.slice(at + 1),
    isElsewhere: words.length < connection.length,
  };
}

const isOptionValue = (words: readonly string[], index: number): boolean => /^--?\w/.test(words[index - 1] ?? '');

/** The words that start the client. It gets a terminal only to ask for a password, because one alters the output. */
export function clientWords({ container, program, options }: Client, readsStdin = false): string[] {
  const at = container.findIndex((word, index) => word === 'exec' && !isOptionValue(container, index));
  if (at < 0) return [program, ...options];
  const isCompose = container
    .slice(0, at)
    .some((word, index) => word.includes('compose') && !isOptionValue(container, index));
  const needsTerminal = options.includes('--askpass');
  // Compose attaches stdin and a terminal by default.
  const flag = isCompose ? !needsTerminal && '-T' : needsTerminal ? '-it' : readsStdin && '-i';
  return [...container.slice(0, at + 1), ...(flag ? [flag] : []), ...container.slice(at + 1), program, ...options];
}

/**
 * Formats a redis-cli call for a POSIX shell. Non-text bytes use `$'…'` quoting, which needs bash or zsh.
 * @param command byte strings
 * @param connection as returned by `parseConnection`
 */
export function shellLine(command: readonly string[], connection: readonly string[] = []): string {
  const client = splitConnection(connection);
  const line = [...clientWords(client).map(quotePath), ...command.map(quoteBytes)].join(' ');
  return client.isElsewhere ? `${line} # run this on the machine or in the container where you ran redis-cli` : line;
}

/** Quotes text for a POSIX shell. zsh would expand a leading `=`. */
export function quoteWord(text: string): string {
  return /^(?!=)[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Like {@link quoteWord}, but lets the shell expand a leading `~/`. */
export function quotePath(text: string): string {
  return text.startsWith('~/') ? `~/${quoteWord(text.slice(2))}` : quoteWord(text);
}

function quoteBytes(bytes: string): string {
  const text = toText(bytes);
  if (!/[\p{C}\uFFFD]/u.test(text)) return quoteWord(text);
  const escaped = bytes.replace(
    /[^ -~]|['\\]/g,
    (byte) => String.raw`\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return `$'${escaped}'`;
}
