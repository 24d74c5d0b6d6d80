import { ErrorReply, formatReply, shortCommand, toText, type Reply } from '#engine/redis/index.ts';
import type { Exchange } from '#engine/replay/index.ts';
import { quantity } from '#lib/words.ts';

export interface Summary {
  readonly command: string;
  readonly reply: string;
  /** The cards that have room for it. The most important command is always shown. */
  readonly room: 'any' | 'wide' | 'none';
}

/** How many characters are sure to fit on the command line, at 390 px and in the narrowest card that has two lines. */
const NARROW = { columns: 32, lines: 3 };
/** The same at 320 px. */
const SMALLEST = { columns: 23, lines: 4 };
const WIDE = { columns: 61, lines: 2 };
/** From the longest form to the shortest: how many of a command's arguments and a reply's elements to show. */
const FORMS = [
  [10, 6],
  [10, 3],
  [10, 1],
  [10, 0],
  [6, 0],
  [4, 0],
] as const;
const QUEUE_PREFIX = /^(?:emq|bull):[^:]+:(?=.)/;

/** The last call of up to two key commands, in the order sent, each with a short reply. Falls back to the last command. */
export function summariseExchanges(exchanges: readonly Exchange[], keyCommands: readonly string[] = []): Summary[] {
  const matches = keyCommands.flatMap((name) => exchanges.findLast(({ command }) => command[0] === name) ?? []);
  const chosen = matches.length > 0 ? matches.slice(0, 2) : exchanges.slice(-1);
  const texts = chosen.map(shorten);
  const room = fitsPhone(texts) ? 'any' : fitsIn(WIDE, texts) ? 'wide' : 'none';
  return chosen
    .map((exchange, rank) => ({ order: exchanges.indexOf(exchange), rank }))
    .toSorted((a, b) => a.order - b.order)
    .map(({ rank }) => ({ ...texts[rank]!, room: rank === 0 ? 'any' : room }));
}

type Text = Omit<Summary, 'room'>;

/** Drops a script's text and the queue's prefix from keys, and then only as much of a long list as it must. */
function shorten({ command, reply }: Exchange): Text {
  const words = command[0] === 'EVAL' ? command.with(1, '...') : command;
  const format = ([elements, replyElements]: (typeof FORMS)[number]): Text => ({
    command: shortCommand(words, { elements, bytes: 160 })
      .split(' ')
      .map((word) => word.replace(QUEUE_PREFIX, '…'))
      .join(' '),
    reply: inlineReply(reply, replyElements, hasScores(command)),
  });
  return format(FORMS.find((form) => fitsPhone([format(form)])) ?? FORMS.at(-1)!);
}

const hasScores = (command: readonly string[]): boolean =>
  command[0]!.startsWith('ZPOP') || command.includes('WITHSCORES');

const fitsPhone = (texts: readonly Text[]): boolean => fitsIn(NARROW, texts) && fitsIn(SMALLEST, texts);

function fitsIn({ columns, lines }: typeof NARROW, texts: readonly Text[]): boolean {
  const line = new RegExp(`\\S.{0,${columns - 1}}(?=\\s|$)|\\S{${columns}}`, 'g');
  // The line never breaks after the arrow.
  return texts.flatMap(({ command, reply }) => `${command} →_${reply}`.match(line)!).length <= lines;
}

/** @param isPaired whether each member is followed by its score, which must stay with it */
function inlineReply(reply: Reply, maxElements: number, isPaired = false): string {
  if (typeof reply === 'string') return toText(reply).replace(QUEUE_PREFIX, '…');
  if (typeof reply === 'number') return String(reply);
  if (reply instanceof ErrorReply && maxElements === 0) return `(error) ${reply.message.split(' ')[0]} …`;
  if (!Array.isArray(reply) || reply.length === 0) return formatReply(reply);
  const size = isPaired ? 2 : 1;
  if (maxElements === 0) return quantity(reply.length / size, isPaired ? 'member' : 'element');
  const shown = reply.slice(0, Math.ceil(maxElements / size) * size).map((each) => inlineReply(each, maxElements));
  return shown.join(', ') + (reply.length > shown.length ? ` and ${(reply.length - shown.length) / size} more` : '');
}
