import { splitArgs } from './split-args.ts';

// RedisInsight shows the time of day, which is taken off as a log's is.
const TIME = /^\s*"?(\d{9,11}\.\d{1,6}) \[/;
const MONITORED = /^\s*"?(?:\d{9,11}\.\d{1,6} )?\[\d+ \S{1,200}\] (".*)$/;

/** When a line of MONITOR was shown, in Unix ms. */
export function monitoredAt(line: string): number | undefined {
  const [, seconds] = TIME.exec(line) ?? [];
  return seconds === undefined ? undefined : Math.floor(Number(seconds) * 1000);
}

/** The command in a line of MONITOR, in quotes: `1706648460.123456 [0 127.0.0.1:5000] "ZADD" "emq:mail:delayed" …`. */
export function monitoredText(line: string): string | undefined {
  return MONITORED.exec(line)?.[1];
}

/** The words of that command. */
export function monitoredIn(line: string): readonly string[] | undefined {
  const command = monitoredText(line);
  if (command === undefined) return undefined;
  // Most words are plain, and of a busy server there are many. RedisInsight leaves quotes in a word as they are.
  return (command.includes('\\') ? splitArgs(command) : undefined) ?? command.trimEnd().slice(1, -1).split('" "');
}
