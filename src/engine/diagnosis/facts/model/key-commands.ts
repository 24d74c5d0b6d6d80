import type { Content } from '../../parse/index.ts';
import type { PastedKey } from './pasted-key.ts';
import { applyIndexRange, applyMembers, applyScoreRange, hasOption } from './ranges.ts';
import { membersOf, numberOf } from './reply-content.ts';

type ApplyReply = (key: PastedKey, args: readonly string[], content: Content) => void;

/** How each single-key command and its reply update what is known about the key. */
export const KEY_COMMANDS: Readonly<Record<string, ApplyReply>> = {
  ZRANGE: (key, [from = '', to = '', ...options], content) => {
    const isReversed = hasOption(options, 'REV');
    const bounds = isReversed ? [to, from] : [from, to];
    if (hasOption(options, 'BYSCORE')) applyScoreRange(key, bounds, options, content, isReversed);
    else if (hasOption(options, 'BYLEX')) applyMembers(key, [], content);
    else applyIndexRange(key, [from, to], content, isReversed);
  },
  ZREVRANGE: (key, args, content) => applyIndexRange(key, args, content, true),
  ZRANGEBYSCORE: (key, [min = '', max = '', ...options], content) => applyScoreRange(key, [min, max], options, content),
  ZREVRANGEBYSCORE: (key, [max = '', min = '', ...options], content) =>
    applyScoreRange(key, [min, max], options, content, true),
  ZMSCORE: (key, members, content) => {
    const known = content.kind === 'scored' ? content.entries : [];
    key.recordScores(known);
    if (known.length > 0 || content.kind === 'nothing')
      for (const member of members) if (key.score(member) === undefined) key.recordPosition(member, null);
  },
  ZSCAN: applyMembers,
  ZPOPMIN: applyPopped,
  ZPOPMAX: applyPopped,
  ZADD: applyMembers,
  ZSCORE: (key, [member = ''], content) => {
    const score = numberOf(content);
    if (score !== undefined) key.recordScores([{ member, score }]);
    else if (content.kind === 'nothing') key.recordPosition(member, null);
  },
  ZRANK: applyPosition,
  ZREVRANK: (key, args, content) => applyPosition(key, args, content, true),
  LPOS: applyPosition,

  LRANGE: applyIndexRange,
  LINDEX: (key, [index = ''], content) => {
    const end = { '0': 'first', '-1': 'last' }[index] as 'first' | 'last' | undefined;
    if (end && content.kind === 'nothing') key.markMissing();
    if (content.kind !== 'value') return;
    key.markPresent();
    const previous = end && key[end];
    if (end) key[end] = content.value;
    if (key.ids.length === 0 || (end && key.ids.length === 1 && key.ids[0] === previous)) key.ids = [content.value];
  },
  RPUSH: (key, ids) => ids.forEach((id) => key.push(id, 'right')),
  LPUSH: (key, ids) => ids.forEach((id) => key.push(id, 'left')),
  SMEMBERS: (key, _, content) => (content.kind === 'nothing' ? key.markMissing() : applyMembers(key, [], content)),
  SADD: (key, ids) => ids.forEach((id) => key.push(id, 'right')),

  LPOP: applyPopped,
  RPOP: applyPopped,
  HDEL: (key, names) => key.recordFields(names.map((name) => [name, null])),
  ZREM: (key, ids) => key.remove(ids),
  SREM: (key, ids) => key.remove(ids),
  LREM: (key, [, id = '']) => key.remove([id]),

  ZCARD: applySize,
  ZCOUNT: (key, [min = '', max = ''], content) => {
    const count = numberOf(content);
    if (count === 0) applyScoreRange(key, [min, max], [], { kind: 'nothing' });
    else if (count !== undefined) key.markPresent();
  },
  LLEN: applySize,
  SCARD: applySize,
  HLEN: applySize,

  HGETALL: (key, _, content) => {
    if (content.kind === 'nothing') key.markMissing();
    if (content.kind === 'fields') key.recordFields(content.fields, true);
  },
  HSCAN: applyFields,
  HSET: applyFields,
  HMSET: applyFields,
  HMGET: (key, names, content) => {
    const fields = content.kind === 'fields' ? content.fields : undefined;
    if (fields || content.kind === 'nothing') key.recordFields(names.map((name) => [name, fields?.get(name) ?? null]));
  },
  HGET: (key, [name = ''], content) => {
    if (content.kind === 'value') key.recordFields([[name, content.value]]);
    if (content.kind === 'nothing') key.recordFields([[name, null]]);
  },
  HEXISTS: (key, [name = ''], content) => {
    const count = numberOf(content);
    if (count !== undefined) key.recordFields([[name, count === 0 ? null : '']]);
  },

  GET: applyValue,
  SET: applyValue,
  XREVRANGE: applyValue,
  TYPE: (key, _, content) => {
    if (content.kind === 'value') key.markExists(content.value !== 'none');
  },
  TTL: (key, _, content) => applyTimeToLive(key, content, 1000),
  PTTL: (key, _, content) => applyTimeToLive(key, content, 1),
};

/** Removes popped elements. If nothing else is known about the key, lists them so that they can be decoded. */
function applyPopped(key: PastedKey, _: readonly string[], content: Content): void {
  if (key.exists) key.remove(content.kind === 'value' ? [content.value] : membersOf(content));
  else applyMembers(key, [], content);
}

function applyPosition(key: PastedKey, [member = '']: readonly string[], content: Content, isReversed = false): void {
  const index = numberOf(content);
  if (index !== undefined) key.recordPosition(member, isReversed ? -1 - index : index);
  else if (content.kind === 'nothing') key.recordPosition(member, null);
}

function applySize(key: PastedKey, _: readonly string[], content: Content): void {
  const size = numberOf(content);
  if (size !== undefined) key.recordSize(size);
}

function applyValue(key: PastedKey, _: readonly string[], content: Content): void {
  if (content.kind === 'nothing') key.markMissing();
  if (content.kind !== 'value') return;
  key.markPresent();
  key.value = content.value;
}

function applyFields(key: PastedKey, _: readonly string[], content: Content): void {
  if (content.kind === 'fields') key.recordFields(content.fields);
}

function applyTimeToLive(key: PastedKey, content: Content, unit: number): void {
  const time = numberOf(content);
  if (time === undefined) return;
  key.markExists(time !== -2);
  if (key.exists) key.timeToLive = time === -1 ? Infinity : time * unit;
}
