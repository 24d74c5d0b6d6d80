import { toBytes } from '#engine/redis/index.ts';
import { wrapLink } from '#lib/link-envelope.ts';
import { escapeBytes } from './escape.ts';
import type { Action } from './action.ts';

/** The three kinds of action in a playground session. */
export const commandAction = (words: readonly string[]): Action => ({ name: 'run', args: words });
export const clockAction = (ms: number): Action => ({ name: 'at', args: [ms] });
export const noteAction = (text: string): Action => ({ name: 'note', args: [text] });

/** Encodes a session as `3.ZADD+jobs+5+a.@1706648460000._end`. The decoder is in `src/workbench/prompt/link.ts`. */
export function encodeSession(log: readonly Action[]): string {
  return wrapLink(log.map(encodeAction));
}

function encodeAction({ name, args }: Action): string {
  if (name === 'at') return `@${args[0]}`;
  if (name === 'note') return `!${escape(toBytes(String(args[0])))}`;
  return args.map((word) => escape(String(word))).join('+');
}

function escape(word: string): string {
  return escapeBytes(word, /[^A-Za-z0-9:*,-]/g);
}
