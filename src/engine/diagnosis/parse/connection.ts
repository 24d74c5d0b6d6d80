import { CLI, parseCliArguments, PROGRAM } from './commands/cli-options.ts';
import { shellWords } from './commands/shell-words.ts';
import { expandUrl } from './connection-url.ts';
import { CONTAINER_EXEC, OMITTED_WRAPPER, parseContainerCommand } from './container.ts';

type Options = Map<string, string>;

interface Invocation {
  /** The words up to and including the program; empty if it runs directly. */
  readonly wrapper: readonly string[];
  readonly options: Options;
}

const FLAG = /^$/;
const HOST = /^(?:\w[\w.-]{0,252}|[\da-f]{0,4}:[\da-f]{0,4}:[\da-f:.]{0,35})$/i;
const NUMBER = /^\d{1,5}$/;
const PATH = /^(?!-)[\p{L}\d_ ./\\:~+-]{1,260}$/u;

/** The only options that are kept, in output order, with the values they may have. */
const ALLOWED: Readonly<Record<string, RegExp>> = {
  '-h': HOST,
  '-p': NUMBER,
  '-s': PATH,
  '-n': NUMBER,
  '-c': FLAG,
  '-4': FLAG,
  '-6': FLAG,
  '--tls': FLAG,
  '--sni': HOST,
  '--insecure': FLAG,
  '--cacert': PATH,
  '--cacertdir': PATH,
  '--cert': PATH,
  '--key': PATH,
  '--user': /^\w[\w.@-]{0,99}$/,
  '--askpass': FLAG,
};
const DEFAULTS: Readonly<Record<string, string>> = { '-h': '127.0.0.1', '-p': '6379', '-n': '0', '--user': 'default' };

const MAX_LINE_LENGTH = 4000;
const PROMPT = /^\s*(?:(?:redis|valkey) )?(?:([\w.:[\]-]{1,253}):(\d+)|(\/[^\s>[(]+))(?:\[(\d+)\])?(?:\(TX\))?>(.*)/;
/** Signs that the rest of a line runs on another machine or in a container. */
const REMOTE =
  /(?:^|[\s(`])(?:ssh|wsl|rsh|exec|…)(?:\.exe)? (?![$#%>❯] )|\b(?:docker|podman|kubectl|oc|heroku|railway)\b.{0,200} (?:run|debug) /;
const OPENS_SHELL = /^(?:.{0,100}[$#%>❯] )?(?:ssh \S|.{0,200} exec .{1,200}\b(?:ba|a|z)?sh\s*$)/;

/**
 * Returns the non-secret redis-cli arguments, unquoted, for typed options, a command line, a prompt, `host:port` or a
 * redis:// URL. A password becomes `--askpass`. Defaults and shell variables are left out. If redis-cli runs somewhere
 * else, the arguments follow a container command or {@link OMITTED_WRAPPER}, and the program’s name.
 */
export function parseConnection(text: string): readonly string[] {
  return findConnection(toCommandLine(text).split(/\r?\n/)) ?? [];
}

/** Completes what was typed in the connection field, so that it reads like a line of a transcript. */
export function toCommandLine(text: string): string {
  const typed = text.trim().replace(/^\w+=(?=["']?(?:redis|valkey)s?:\/\/)/i, '');
  if (typed.startsWith('-')) return `redis-cli ${typed}`;
  if (/^["']?\w+:\/\//.test(typed)) return expandUrl(`redis-cli -u ${typed}`, false);
  if (/^[\w.-]+:\d+$/.test(typed)) return `${typed}>`;
  return REMOTE.test(typed) && !CLI.test(typed)
    ? `${typed.replace(/ (?:\/bin\/)?(?:ba|a|z)?sh$/, '')} redis-cli`
    : typed;
}

/** Like {@link parseConnection}, for the last connection in a transcript. Returns undefined if it needs no options. */
export function findConnection(lines: readonly string[]): readonly string[] | undefined {
  let invocation: Invocation = { wrapper: [], options: new Map() };
  let isInRemoteShell = false;
  for (let at = 0; at < lines.length; at += 1) {
    let line = lines[at]!;
    while (line.length < MAX_LINE_LENGTH && line.endsWith('\\')) line = `${line.slice(0, -1)} ${lines[++at] ?? ''}`;
    // A job's data may mention redis-cli too.
    if (/^\s*(?:["'{]|\d+[)#~] |[\d.]+ \[)/.test(line)) continue;
    const head = line.slice(0, MAX_LINE_LENGTH);
    const prompt = PROMPT.exec(head);
    if (prompt) applyPrompt(invocation.options, prompt);
    else if (CLI.test(head)) invocation = parseInvocation(head, isInRemoteShell) ?? invocation;
    else isInRemoteShell ||= OPENS_SHELL.test(head);
    const { options } = invocation;
    const command = (prompt?.[5] ?? head.replace(/^\w*> /, '')).trim();
    const database = /^select +(\d+)$/i.exec(command)?.[1];
    if (database && !/\bERR\b|\(error\)/.test(lines[at + 1] ?? '')) options.set('-n', database);
    if (/^(?:HELLO \d )?AUTH \S/.test(prompt ? command.toUpperCase() : command)) options.set('--askpass', '');
  }
  const words = Object.entries(ALLOWED).flatMap(([name, pattern]) => {
    const value = invocation.options.get(name);
    if (value === undefined || value === DEFAULTS[name] || !pattern.test(value)) return [];
    return pattern === FLAG ? [name] : [name, value];
  });
  const connection = [...invocation.wrapper, ...words];
  return connection.length > 0 ? connection : undefined;
}

function parseInvocation(line: string, isInRemoteShell: boolean): Invocation | undefined {
  const cli = CLI.exec(line)!;
  const before = line.slice(0, cli.index + 1);
  const container = findContainer(line, before);
  const isWrapped = REMOTE.test(container?.before ?? before);
  const { options: given, command } = parseCliArguments(
    container?.args ?? splitWords(line.slice(cli.index + cli[0].length)),
  );
  const isProse = given.size === 0 && /^[a-z]/.test(command[0] ?? '') && !/:\S|\*/.test(command[1] ?? '');
  // Docker and Kubernetes report a missing program as `exec: "redis-cli": …`.
  if ((isProse && !container && !isWrapped) || before.endsWith('exec: "') || given.has('--version')) return undefined;
  const options = new Map(given);
  const hasPassword = [...given.keys()].some((name) => /^(?:-a|--pass)/.test(name));
  if (hasPassword || /CLI_AUTH[= ]/.test(line)) options.set('--askpass', '');
  const wrapper = container?.wrapper ?? [];
  if (!isWrapped && !isInRemoteShell) return { wrapper, options };
  return { wrapper: [OMITTED_WRAPPER, ...(container ? wrapper : ['redis-cli'])], options };
}

/** Finds a container command that runs redis-cli directly, given the text before redis-cli. */
function findContainer(
  line: string,
  beforeCli: string,
): { before: string; wrapper: string[]; args: string[] } | undefined {
  const start = beforeCli.search(CONTAINER_EXEC);
  if (start < 0) return undefined;
  const before = line.slice(0, start);
  // `DOCKER_HOST=…`, `KUBECONFIG=…` or `sudo -u …` can select another server.
  if (/\b(?:(?!\w*CLI_AUTH)[A-Z_]+=|sudo )[^|]*$/.test(before)) return undefined;
  const { prefix = [], command: [program = '', ...args] = [] } =
    parseContainerCommand(splitWords(line.slice(start))) ?? {};
  return PROGRAM.test(program) ? { before, wrapper: [...prefix, program], args } : undefined;
}

function splitWords(text: string): string[] {
  const readable = expandUrl(text)
    // Keep the backslashes in Windows paths, and read past placeholders such as <password>.
    .replaceAll(/(?<=[ =])(?:[A-Z]:|\.{1,2}|~)\\[^\s']*/gi, "'$&'")
    .replaceAll(/<[\w -]+>/g, '?');
  return shellWords(readable).words;
}

function applyPrompt(options: Options, [, host = '', port = '', socket = '', database = '0']: RegExpExecArray): void {
  options.set('-h', stripBrackets(host)).set('-p', port).set('-s', socket).set('-n', database);
}

const stripBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, '$1');
