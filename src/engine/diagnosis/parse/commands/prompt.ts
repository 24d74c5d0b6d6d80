/** Recognises the prompts in front of pasted commands, for both the inspector and the playground. */
import { isRedisCommand } from '#engine/redis/index.ts';
import { CLI } from './cli-options.ts';

export interface PromptedLine {
  /**
   * `redis` is the prompt of a Redis client, and `call` is a shell command up to the word `redis-cli`. `shell` is a
   * shell’s prompt before anything else, and `other` could belong to any program.
   */
  readonly kind: 'redis' | 'call' | 'shell' | 'other';
  readonly prompt: string;
  readonly rest: string;
}

/** Only this many characters are searched for a prompt or redis-cli. */
export const MAX_PROMPT_LENGTH = 1000;

/** How people name one of several connections: `client 1`, `Terminal B`. */
export const CLIENT_NAME = /(?:client|terminal|session|connection|worker|producer|consumer)(?:[ _-]?#?[a-z\d])?\b/i;
const CLIENT_LABEL = new RegExp(String.raw`^\s*[[(]?(?:${CLIENT_NAME.source}|[A-D]|[CT]\d)[\]):>]+\s+`, 'i');
const PROMPT =
  /^\s*((?:redis|valkey|keydb)\S* [^\s>]+|not connected|\w+ [\w.-]+:\d+(?=> ?\w)|(?!\s)[^\s"'<=>]*(?: ?\[\d+\])?(?:\((?:TX|subscribed mode)\))?)>+ ?/;
/** Prompts that only redis-cli shows: an address or port, its name, a database or a state. */
const IS_REDIS =
  /^(?:redis|valkey|keydb|not connected|\[\d+\]$|\(TX\)$)|(?::\d+|^\d{4,5})(?: ?\[\d+\])?(?:\([\w ]+\))*$/;
const SHELL =
  /^\s*(?:\([\w.-]+\) )?(?:\[?[\w.-]+@[\w.-]+[: ]\S*? ?[$#%>]|PS [^>]*>|[A-Z]:\\[^>]*>|[$%❯➜›»λ→]|(?:ba|z)?sh-[\d.]+[$#]|[/~]\S* [$#%❯])(?:\s+|$)/;
/** Shell commands that can come before `redis-cli`, and share their names with Redis commands. */
const SHELL_COMMAND = /^\s*(?:echo|watch|time|exec)\s/;

/** Whether text starts with the name of a Redis command. Function names, as in `$redis->lRange(…)`, don’t count. */
export const startsWithCommand = (text: string): boolean =>
  isRedisCommand([/^\s*(\w+)(?![\w(@-])/.exec(text)?.[1] ?? '']);

/** Splits a line after its prompt, or returns undefined if it has none. */
export function splitPrompt(line: string): PromptedLine | undefined {
  const label = CLIENT_LABEL.exec(line.slice(0, MAX_PROMPT_LENGTH))?.[0] ?? '';
  const text = line.slice(label.length);
  const split = splitUnlabelled(text);
  if (split) return { ...split, prompt: label + split.prompt };
  // In a log, `[worker] set up` and `[worker] INFO started` are not commands.
  const isCommand =
    label !== '' && startsWithCommand(text) && (label.includes('>') || /^(?!INFO|DEBUG)[A-Z]+\b(?! \/)/.test(text));
  return isCommand ? { kind: 'redis', prompt: label, rest: text } : undefined;
}

function splitUnlabelled(line: string): PromptedLine | undefined {
  const head = line.slice(0, MAX_PROMPT_LENGTH);
  const [typed = '', prompt] = PROMPT.exec(head) ?? [];
  const rest = line.slice(typed.length);
  const call = head.includes('-cli') ? CLI.exec(head) : undefined;
  // In `SET tool redis-cli`, the name is only a value.
  if (call && (!startsWithCommand(rest) || SHELL_COMMAND.test(rest)))
    return { kind: 'call', prompt: line.slice(0, call.index + 1), rest: line.slice(call.index + call[0].length) };
  if (prompt !== undefined && (IS_REDIS.test(prompt) || startsWithCommand(rest)))
    return { kind: 'redis', prompt, rest };
  const shell = SHELL.exec(head)?.[0];
  if (shell !== undefined) return { kind: 'shell', prompt: shell, rest: line.slice(shell.length) };
  return prompt === undefined ? undefined : { kind: 'other', prompt, rest };
}

/** Returns the text that is piped into redis-cli by `echo "ZRANGE …" | `. */
export function findEchoedText(before: string): string | undefined {
  const piped = before.slice(0, Math.max(0, before.lastIndexOf('|')));
  return /\b(?:echo|printf) +(?:-\w+ +)*(.*)$/.exec(piped)?.[1];
}
