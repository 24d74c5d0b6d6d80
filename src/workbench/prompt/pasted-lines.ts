import { monitoredText } from '#engine/redis/index.ts';
import { COMMANDS } from './help.ts';

/** A line of a text that was typed or pasted. */
export interface PastedLine {
  /** The line, without the marks of a quotation. */
  readonly text: string;
  /** The command that begins on it; empty where none does. */
  readonly command: string;
  /** Whether a prompt is before the command. */
  readonly isPrompt: boolean;
  /** Where it begins in what was pasted, counted from 1. */
  readonly number: number;
}

/** How redis-cli and valkey-cli begin a line: `127.0.0.1:6379>`, `redis>`, `[::1]:6379[2](TX)>`, `redis /tmp/redis.sock>`. */
const PROMPT =
  /^\s*(?:(?:redis|valkey)\s+)?(?:(?:[\w.-]+|\[[\w:.%]+\]):\d+|(?:redis|valkey)(?:-cli)?(?:\s+\/[^\s>]*)?|not connected)(?:\[\d+\])?(?:\([\w ]+\))*>/;
/** As MONITOR shows it. What the script does follows in lines of its own. */
const SCRIPT_CALL = /^"(?:eval|evalsha|fcall)(?:_ro)?"/i;
/** How documents write it, and how a mail marks what it quotes. */
const MARK = /^\s*> ?/;
/** `$ redis-cli`, `root@3f2a:/data# valkey-cli`, `docker exec -it some-redis redis-cli`; without a shell's prompt, too. */
const SHELL =
  /^\s*(?:(?:[$%]|(?!#)\S*[@~:][^$#%]*[$#%]|sudo|docker|podman|kubectl)\s+(?:\S+\s+)*?)?(?:\S*\/)?(?:redis|valkey)-cli(?=\s|$)/;
/** What is between `;`, `&&` and `||`, outside quotes. */
const SHELL_PART = /(?:[^"'\\;&|]+|\\.?|"(?:\\.|[^"\\])*(?:"|$)|'[^']*(?:'|$)|(?<!&)&(?!&)|(?<!\|)\|(?!\|))+/g;
/** Prompts are short; a line may have a million characters. */
const MAX_PROMPT = 300;

/** How redis-cli begins to print a reply. */
const REPLY =
  /^\s*(?:\((?:integer|nil|error|double|true|false|empty [a-z ]+|\d+\.\d+s)\)|"(?:\\.|[^"\\])*"(?:…|\s*$)|\d+[)#~] |(?:OK|QUEUED|PONG)\s*$|Invalid argument\(s\)|Error: )/;
/** What redis-cli does without asking a server, and what ends its input in a shell. */
const OWN_COMMAND = /^\s*(?:exit|clear|connect|restart|EOF|:\w+)(?:\s|$)/i;

/** Options of redis-cli that take a word, and those with which it runs no command. */
const OPTION_WITH_WORD = /^-(?:[hpsaunrid]|-(?:user|pass|sni|cacert|cacertdir|cert|key|tls-ciphers|tls-ciphersuites))$/;
const MODE = /^--(?:eval|scan|pipe|stat|rdb|cluster|ldb|bigkeys|memkeys|hotkeys|latency|replica|help|version)/;
/** What a shell takes for itself: a pipe, a file, a second command. Group 1 is what is before it. */
const SHELL_SYNTAX = /^((?:"(?:\\.|[^"\\])*"|'[^']*'|[^"'])*?)\s(?:[|<>;&]|2>).*$/;

/**
 * Tells the commands of a text from what is not to be run. With prompts the text is what a terminal has shown: commands are
 * behind them, and the other lines are replies. Without them every line is a command that does not look like a reply to one.
 */
export function pastedLines(lines: readonly string[]): PastedLine[] {
  const filled = lines.filter((line) => line.trim() !== '');
  const isQuotation = filled.every((line) => MARK.test(line));
  const texts = shellCalls(isQuotation ? lines.map((line) => line.replace(MARK, '')) : lines);

  const opener = filled.find((line) => !line.trimStart().startsWith('#')) ?? '';
  const takesMarks = !texts.some(({ text }) => isAt(PROMPT, text)) && (isAt(MARK, opener) || isAt(SHELL, opener));
  const commands = texts.map(({ text }) => behindPrompt(text, takesMarks));
  const first = commands.findIndex(Boolean);
  // This site's own prompts are not copied with its lines.
  const mayBeReplies = isQuotation || isCommand(opener) || commands.some((command) => command !== undefined);

  function isReply(text: string, at: number): boolean {
    if (first === -1) return mayBeReplies && REPLY.test(text);
    // Who selects a transcript easily misses the first prompt.
    return at > first || !isCommand(text);
  }
  return texts.map(({ text, number }, at) => {
    const behind = commands[at];
    const command = behind ?? (isReply(text, at) ? '' : text);
    return { text, number, command: OWN_COMMAND.test(command) ? '' : command, isPrompt: behind !== undefined };
  });
}

const isCommand = (text: string): boolean => COMMANDS.has(/\S+/.exec(text)?.[0].toUpperCase() ?? '');

/** A line for each call of redis-cli: a shell’s line may go on behind a `\`, or hold several, joined by `&&`. */
function shellCalls(lines: readonly string[]): Pick<PastedLine, 'text' | 'number'>[] {
  const texts: Pick<PastedLine, 'text' | 'number'>[] = [];
  for (let at = 0; at < lines.length; at += 1) {
    const number = at + 1;
    if (!isAt(SHELL, lines[at]!)) {
      texts.push({ text: lines[at]!, number });
      continue;
    }
    const parts = [lines[at]!];
    while (parts.at(-1)!.endsWith('\\') && at + 1 < lines.length) {
      at += 1;
      parts.push(lines[at]!);
    }
    const commands = parts.join('\n').replaceAll('\\\n', '').match(SHELL_PART) ?? [];
    const calls = commands.map((command) => (isAt(SHELL, command) ? command : `$ ${command}`));
    for (const text of calls) if (isAt(SHELL, text)) texts.push({ text, number });
  }
  return texts;
}

function isAt(prompt: RegExp, text: string): boolean {
  return prompt.test(text.slice(0, MAX_PROMPT));
}

/** The command behind a line's prompt, empty where there is none; undefined where there is no prompt. */
function behindPrompt(text: string, takesMarks: boolean): string | undefined {
  const monitored = monitoredText(text);
  if (monitored !== undefined) return SCRIPT_CALL.test(monitored) ? '' : monitored;
  const beginning = text.slice(0, MAX_PROMPT);
  const shell = SHELL.exec(beginning)?.[0];
  if (shell !== undefined) return shellCommand(text.slice(shell.length));
  const prompt = (PROMPT.exec(beginning) ?? (takesMarks ? MARK.exec(beginning) : null))?.[0];
  return prompt === undefined ? undefined : text.slice(prompt.length);
}

/** The Redis command that a shell's line has redis-cli run, if any. @param text what comes after `redis-cli` */
function shellCommand(text: string): string {
  let rest = (SHELL_SYNTAX.exec(text)?.[1] ?? text).trimStart();
  for (;;) {
    const option = /^-\S*/.exec(rest)?.[0];
    if (option === undefined) return rest;
    if (MODE.test(option)) return '';
    rest = rest.slice(option.length).trimStart();
    if (OPTION_WITH_WORD.test(option)) rest = rest.replace(/^(?:"(?:\\.|[^"\\])*"|'[^']*'|\S)+\s*/, '');
  }
}
