import { clientWords, quotePath, quoteWord, splitConnection, type Client } from '../shell-command.ts';
import script from './snapshot.lua?raw';

/** The script, with Unix line endings however it was checked out. */
export const SNAPSHOT_SCRIPT: string = script.replaceAll('\r\n', '\n');
export const SNAPSHOT_FILE_NAME = 'queue-snapshot.lua';

export interface SnapshotTarget {
  readonly name: string;
  readonly prefix: string;
  /** As returned by `parseConnection`, such as `['-p', '6380']`. The caller must leave out credentials. */
  readonly connection?: readonly string[];
}

/** The script’s only argument. Declaring it as a key routes the command in a cluster. */
export function snapshotKey({ prefix, name }: SnapshotTarget): string {
  return `${prefix}:${name}:meta`;
}

/** Redis 6.2 needs `EVAL`. */
type EvalCommand = 'EVAL_RO' | 'EVAL';

/** Builds the command for a POSIX shell, with the script inline. */
export function buildSnapshotCommand(target: SnapshotTarget, command: EvalCommand = 'EVAL_RO'): string {
  const client = clientOf(target);
  const key = snapshotKey(target);
  // kubectl puts its arguments in a URL, which some proxies limit to 8 kB. A password prompt needs stdin for itself.
  const isPiped = client.container.at(-1) === '--' && !client.options.includes('--askpass');
  const args = isPiped ? stdinArguments(command, key) : [command, SNAPSHOT_SCRIPT, '1', key];
  const line = [...clientWords(client, isPiped).map(quotePath), ...args.map(quoteWord)].join(' ');
  return isPiped ? `printf %s ${quoteWord(SNAPSHOT_SCRIPT.trimEnd())} | ${line}` : line;
}

const WINDOWS_SHELLS = {
  powershell: {
    // PowerShell also treats curly quotes as quotes, and its versions disagree on how to pass a double quote.
    unquotable: /["\p{Cc}]|\\$/u,
    quote: (word: string) => `'${word.replace(/['‘’‚‛]/g, '$&$&')}'`,
    inHome: (path: string) => `"$HOME${path.replace(/[$`“”„]/g, '`$&')}"`,
    pipe: (line: string) => `Get-Content -Raw ${SNAPSHOT_FILE_NAME} | ${line}`,
  },
  cmd: {
    unquotable: /["%!\p{Cc}]|\\$/u,
    quote: (word: string) => `"${word}"`,
    inHome: (path: string) => `"%USERPROFILE%${path}"`,
    pipe: (line: string) => `${line} < ${SNAPSHOT_FILE_NAME}`,
  },
} as const;

/**
 * Builds the command that runs the downloaded script on Windows. A container can’t see the file, so it reads the
 * script from stdin. Only that form has a choice of `command`, because `--eval` always sends `EVAL`.
 * @returns undefined if the shell or redis-cli would not treat the name, prefix or options as text, or if a password
 * prompt would need stdin too
 */
export function buildSnapshotFileCommand(
  target: SnapshotTarget,
  shell: keyof typeof WINDOWS_SHELLS,
  command: EvalCommand = 'EVAL_RO',
): string | undefined {
  const { unquotable, quote, inHome, pipe } = WINDOWS_SHELLS[shell];
  const client = clientOf(target);
  const key = snapshotKey(target);
  const isPiped = client.container.length > 0;
  const start = clientWords(client, isPiped);
  const words = [...start, ...(isPiped ? stdinArguments(command, key) : ['--eval', SNAPSHOT_FILE_NAME, key])];
  if (target.prefix.startsWith('-') || words.some((word) => unquotable.test(word))) return undefined;
  if (isPiped && client.options.includes('--askpass')) return undefined;
  const line = words
    .map((word, at) => {
      if (at < start.length && /^~[/\\]/.test(word)) return inHome(word.slice(1));
      return /^(?:-[\w-]+|[\w/][\w:./-]*)$/.test(word) ? word : quote(word);
    })
    .join(' ');
  return isPiped ? pipe(line) : line;
}

/** `-X` replaces an argument with stdin. Like `EVAL_RO`, it arrived in Redis 7. */
function stdinArguments(command: EvalCommand, key: string): string[] {
  return command === 'EVAL' ? ['--eval', '/dev/stdin', key] : ['-X', 'script', command, 'script', '1', key];
}

/** Adds `-c` to follow cluster redirects for a hash-tagged queue. redis-cli refuses it with a Unix socket. */
function clientOf({ prefix, name, connection }: SnapshotTarget): Client {
  const client = splitConnection(connection);
  const needsRouting = (prefix + name).includes('{') && !client.options.some((word) => word === '-c' || word === '-s');
  return needsRouting ? { ...client, options: [...client.options, '-c'] } : client;
}
