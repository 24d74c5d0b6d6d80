import { toText } from '#engine/redis/index.ts';
import { isCount, readCount, withoutRemark } from '../count.ts';
import { areCounts, areFields, countedPart, FLAG, isLiveState, readPausedFlag } from '../fields.ts';
import type { Content } from '../paste.ts';
import { COUNTS_SKIPPED, Problems, SNAPSHOT_HINT } from '../problems.ts';
import { isNumeric, MIN_LARGE_SCORE, scoreOf } from '../score.ts';
import { shapeOf } from '../shape.ts';
import { numberIn } from '../text.ts';
import { areMostly, isDict, isList, isNil, isWord, type Dict, type List, type Value, type Word } from '../value.ts';
import { isHash, pairsIn } from './hash.ts';
import { isEntry, parseEntryObject, toScored } from './scored.ts';
import { stringify } from './stringify.ts';

/** A large number that a spreadsheet has rounded, losing the digits needed to decode it. */
const ROUNDED = /^\d[.,]\d{1,5}e\+1\d$/i;

/**
 * Interprets a reply by its command or, if `command` is empty, by its structure. Reports a problem and returns
 * undefined if the reply is unusable.
 */
export function interpretReply(value: Value, command: readonly string[], problems: Problems): Content | undefined {
  const rounded = findRounded(value);
  if (rounded) {
    problems.add(rounded.line, 'A spreadsheet has rounded this score. Expected all of its digits', rounded.bytes);
    return { kind: 'unanswered' };
  }
  if (isWord(value)) return wordContent(value, command, problems);
  const isEmpty = isDict(value) ? value.entries.length === 0 : value.items.length === 0;
  if (isEmpty) return { kind: 'nothing' };
  const shape = shapeOf(command);
  if (shape === 'report') {
    problems.add(value.line, `${command[0]!.toUpperCase()} describes the server, not a queue. ${SNAPSHOT_HINT}`);
    return undefined;
  }
  const name = command[0]?.toLowerCase() ?? '';
  const [last] = isList(value) ? value.items : [];
  // Only the newest event's id is needed, because it holds the time.
  if (name === 'xrevrange' && isList(last) && isWord(last.items[0]))
    return { kind: 'value', value: last.items[0].bytes };
  if (shape === 'stream' || isStream(value)) {
    problems.add(value.line, `This stream shows past events, not waiting jobs. ${SNAPSHOT_HINT}`);
    return undefined;
  }
  const inner = withoutCursor(value, name);
  if (isList(inner) && name === 'hmget') return toFields(zipNames(command.slice(2), inner));
  if (isList(inner) && name === 'zmscore') return toScored(zipNames(command.slice(2), inner), problems);
  if (isList(inner) && /^b?zm?pop/.test(name)) return toScored(withoutKey(inner), problems);
  if (shape === 'scored') return toScored(inner, problems);
  if (shape === 'members') return toMembers(inner);
  if (shape === 'fields') return toFields(inner);
  return inferContent(inner, problems);
}

function findRounded(value: Value): Word | undefined {
  if (isWord(value)) return ROUNDED.test(value.bytes) ? value : undefined;
  for (const held of isList(value) ? value.items : value.entries) {
    const found = findRounded('kind' in held ? held : held[1]);
    if (found) return found;
  }
  return undefined;
}

function wordContent({ kind, bytes, line }: Word, command: readonly string[], problems: Problems): Content | undefined {
  if (kind === 'nil') return { kind: 'nothing' };
  // The error for an unknown command echoes its arguments, which may be credentials.
  if (kind === 'error')
    return {
      kind: 'error',
      message: toText(command.length > 0 ? bytes : bytes.replace(/(unknown (?:sub)?command|HELLO option).*/i, '$1')),
    };
  if (shapeOf(command) === 'members') return { kind: 'members', members: [bytes] };
  // Some clients return a boolean for EXISTS, and PTTL can be negative.
  if (shapeOf(command) === 'count' && !FLAG.test(bytes)) {
    const text = withoutRemark(toText(bytes));
    const value = /^-?\d+$/.test(text) ? text : readCount(text);
    if (value !== undefined) return { kind: 'value', value };
    problems.add(line, `${COUNTS_SKIPPED}Expected a whole number`, text);
    return { kind: 'unanswered' };
  }
  if (command.length > 0 || numberIn(bytes) !== undefined) return { kind: 'value', value: bytes };
  problems.addUnrecognised(line, toText(bytes));
  return undefined;
}

/** Matches an entry id such as `1706648460123-0` with its fields. XREAD nests them under the stream's name. */
export function isStream(value: Value): boolean {
  const [first] = isList(value) ? value.items : [];
  if (!isList(first) || first.items.length !== 2 || isWord(first.items[1])) return false;
  const [id, rest] = first.items;
  return isWord(id) && (/^\d+-\d+$/.test(id.bytes) || isStream(rest!));
}

/** Drops the cursor from a SCAN-style reply, which --raw and --csv flatten into one list. */
export function withoutCursor(value: List | Dict, name: string): List | Dict {
  if (isDict(value)) {
    const isScan = value.entries.some(([key]) => key === 'cursor');
    return (isScan && value.entries.map(([, held]) => held).find((held) => !isWord(held))) || value;
  }
  const [cursor, inner] = value.items;
  if (!isWord(cursor) || !/^\d+$/.test(cursor.bytes)) return value;
  if (value.items.length === 2 && inner && !isWord(inner)) return inner;
  return /^[zhs]?scan$/.test(name) ? { ...value, items: value.items.slice(1) } : value;
}

/** BZPOPMIN and ZMPOP return the key first. */
function withoutKey(list: List): List {
  const [key, inner] = list.items;
  if (isWord(key) && isList(inner)) return inner;
  return isWord(key) && list.items.length === 3 ? { ...list, items: list.items.slice(1) } : list;
}

/** Pairs each requested name with its value. */
function zipNames(names: readonly string[], { items, line }: List): List {
  const text = (bytes: string): Word => ({ kind: 'text', bytes, line });
  const pairs = names.flatMap((name, at) => (items[at] && !isNil(items[at]) ? [text(name), items[at]] : []));
  return { kind: 'list', items: pairs, line };
}

function inferContent(value: List | Dict, problems: Problems): Content | undefined {
  if (isDict(value)) {
    const { entries } = value;
    const isScored =
      entries.every(([, held]) => isNumeric(held)) && !isHash(entries) && !areCounts(entries.map(([key]) => key));
    return isScored || parseEntryObject(value) ? toScored(value, problems) : toFieldsOrCounts(value, problems);
  }
  const { items } = value;
  if (!items.every(isWord)) {
    if (areMostly(items, isList) && isHash(pairsIn(items))) return toFieldsOrCounts(value, problems);
    if (areMostly(items, isEntry)) return toScored(value, problems);
    problems.add(value.line, `This nested reply was not recognised. ${SNAPSHOT_HINT}`);
    return undefined;
  }
  const even = items.filter((_, at) => at % 2 === 0);
  const odd = items.filter((_, at) => at % 2 === 1);
  if (areFields(even.map(({ bytes }) => bytes))) return toFieldsOrCounts(value, problems);
  if (areScores(odd, even)) return isHash(pairsIn(items)) ? toFields(value) : toScored(value, problems);
  // The paste may start between a name and its value.
  return areScores(even, odd) && !isHash(pairsIn(items.slice(1))) ? toScored(value, problems) : toMembers(value);
}

/** Whether `words` are the scores of `others`. Numeric ids are told apart by their magnitude. */
function areScores(words: readonly Word[], others: readonly Word[]): boolean {
  const present = words.filter(({ kind }) => kind !== 'gap');
  if (others.length === 0 || !areMostly(present, isNumeric)) return false;
  if (others.some((word) => word.kind !== 'gap' && scoreOf(word) === undefined)) return true;
  const [score = 0, other = 0] = [words, others].map((part) => scoreOf(part.find(({ kind }) => kind !== 'gap')) ?? 0);
  return score >= MIN_LARGE_SCORE && Math.abs(Math.log10(score / other)) > 1;
}

function toMembers(value: List | Dict): Content {
  const items = isList(value) ? value.items.flatMap((item) => (isList(item) ? item.items : [item])) : [value];
  const present = items.filter((item) => item.kind !== 'gap' && !isNil(item));
  return { kind: 'members', members: present.map(stringify) };
}

/** A null property corresponds to a missing hash field. */
const fieldsIn = (value: List | Dict): Dict['entries'] =>
  isDict(value) ? value.entries.filter(([, held]) => !isNil(held)) : pairsIn(value.items);

/** Rewrites a job count as plain digits. Any other field's value is unchanged. */
const toField = (name: string, bytes: string): string => (countedPart(name) && readCount(toText(bytes))) || bytes;

function toFields(value: List | Dict): Content {
  return {
    kind: 'fields',
    fields: new Map(fieldsIn(value).map(([name, held]) => [name, toField(name, stringify(held))])),
  };
}

/**
 * If one count can't be read, none is used, because the others alone could make a stuck queue look healthy. A value
 * that is not a count at all, such as a date, is only quoted, unless it is that of `waiting` or `active`.
 */
function toFieldsOrCounts(value: List | Dict, problems: Problems): Content {
  const fields = fieldsIn(value);
  const hasNumber = fields.some(([name, held]) => countedPart(name) && isWord(held) && /\d/.test(held.bytes));
  if (!hasNumber || !areCounts(fields.map(([name]) => name))) return toFields(value);
  const unread = fields.flatMap(([name, held]) => {
    const text = countedPart(name) && isWord(held) && toText(held.bytes);
    return text && !readCount(text) && readPausedFlag(name, text) === undefined ? { name, text, line: held.line } : [];
  });
  const isSkipped = unread.some(({ name, text }) => isLiveState(name) || isCount(text));
  for (const { name, text, line } of unread)
    problems.add(line, `${isSkipped ? COUNTS_SKIPPED : ''}Expected a whole number for “${name}”`, text);
  return isSkipped ? { kind: 'unanswered' } : toFields(value);
}
