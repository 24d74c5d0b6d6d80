import type { Reply } from '../protocol/reply.ts';
import { encodeReply } from '../protocol/resp.ts';
import type { Protocol } from './protocol.ts';

type Words = readonly string[];

/** RESP3: what RESP2 sends as strings and arrays says here what it is, such as a double or a map. */
export const RESP3: Protocol = {
  version: 3n,
  encode(reply, _, words = []) {
    const [name = '', subcommand = ''] = words.slice(0, 2).map((word) => word.toLowerCase());
    if (typeof reply === 'string') return (strings.get(name) ?? strings.get(`${name} ${subcommand}`) ?? plain)(reply);
    if (!Array.isArray(reply)) return plain(reply);
    return (arrays.get(name) ?? arrays.get(`${name} ${subcommand}`) ?? plain)(reply, words);
  },
  push: (message) => aggregate('>', message.map(plain)),
};

const strings = byName<(reply: string) => string>([
  [['zscore', 'zincrby', 'zadd'], double],
  [['info', 'client info', 'client list'], (text) => `=${text.length + 4}\r\ntxt:${text}\r\n`],
]);

const arrays = byName<(reply: Reply[], words: Words) => string>([
  [['hello', 'hgetall', 'config get'], map],
  [['xread'], (streams) => map(streams.flat())],
  [['smembers', 'sunion', 'sinter', 'sdiff', 'spop'], (members) => aggregate('~', members.map(plain))],
  [['zmscore'], (scores) => aggregate('*', scores.map(double))],
  [['zrank', 'zrevrank', 'bzpopmin', 'bzpopmax'], scored],
  [['zpopmin', 'zpopmax'], (reply, { length }) => (length > 2 ? pairs(reply, scored) : scored(reply))],
  [['zmpop', 'bzmpop'], ([key = null, popped = null]) => aggregate('*', [plain(key), pairs([popped].flat(2), scored)])],
  [
    ['zrange', 'zrevrange', 'zrangebyscore', 'zrevrangebyscore', 'zunion', 'zinter', 'zdiff', 'zrandmember'],
    (reply, words) => (hasOption(words, 'withscores') ? pairs(reply, scored) : plain(reply)),
  ],
  [['hrandfield'], (reply, words) => (hasOption(words, 'withvalues') ? pairs(reply, plain) : plain(reply))],
]);

function byName<T>(groups: readonly (readonly [names: Words, encode: T])[]): ReadonlyMap<string, T> {
  return new Map(groups.flatMap(([names, encode]) => names.map((name) => [name, encode] as const)));
}

function hasOption(words: Words, option: string): boolean {
  return words.slice(2).some((word) => word.toLowerCase() === option);
}

function plain(reply: Reply): string {
  if (reply === null) return '_\r\n';
  return Array.isArray(reply) ? aggregate('*', reply.map(plain)) : encodeReply(reply);
}

function aggregate(type: string, elements: Words, length = elements.length): string {
  return `${type}${length}\r\n${elements.join('')}`;
}

function map(flat: Reply[]): string {
  return aggregate('%', flat.map(plain), flat.length / 2);
}

function double(score: Reply): string {
  return typeof score === 'string' ? `,${score}\r\n` : plain(score);
}

/** What a score is the last element of. */
function scored(reply: Reply[]): string {
  return aggregate('*', [...reply.slice(0, -1).map(plain), ...reply.slice(-1).map(double)]);
}

/** A flat reply, two by two. */
function pairs(flat: Reply[], encode: (pair: Reply[]) => string): string {
  const each = Array.from({ length: flat.length / 2 }, (_, i) => encode(flat.slice(2 * i, 2 * i + 2)));
  return aggregate('*', each);
}
