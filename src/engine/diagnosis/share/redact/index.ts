import { DAY } from '#lib/time.ts';
import { factsFromSnapshot } from '../../facts/from-snapshot.ts';
import { countTraces, parseOptions } from '../../facts/model/job-fields.ts';
import { FLAG, isQueueName } from '../../parse/fields.ts';
import { numberOf } from '../../facts/model/reply-content.ts';
import { findCopies } from '../../facts/scheduler-copies.ts';
import type { PastedReply } from '../../parse/index.ts';
import type { ParsedInput } from '../../parse/input.ts';
import { MIN_LARGE_SCORE } from '../../parse/score.ts';
import { fieldType, type FieldType } from '../rebuild/fields.ts';
import { rebuildInput } from '../rebuild/index.ts';
import { REMOVED, type NumberKind, type Policy } from '../rebuild/policy.ts';
import { orderedAliases, sequentialAliases, type Alias } from './aliases.ts';
import { redactId } from './ids.ts';
import { KeyRedactor } from './keys.ts';
import { approximateScores, isPlausible, isPlausibleScore } from './numbers.ts';

const RQ_STATUS = /^(?:queued|scheduled|deferred|started|finished|failed|stopped|canceled)$/;

/** The queue keys that hold one number. */
const NUMERIC_KEYS = new Map<string | undefined, NumberKind>([
  ['pc', 'counter'],
  ['limiter', 'counter'],
  ['meta-paused', 'count'],
  ['stalled-check', 'time'],
]);

/** Builds an input from known words, plausible numbers and aliases. docs/using/inspector.md lists what is kept. */
export function redact(input: ParsedInput): ParsedInput {
  const keys = new KeyRedactor(input);
  // Aliases preserve order, so a first pass has to collect everything that needs one.
  const ids = new Set<string>();
  const scores = new Set<number>();
  const collector = createPolicy(keys, collectInto(ids), collectInto(scores));
  let hasScheduledJobs = false;
  rebuildInput(input, {
    ...collector,
    id(member, key) {
      hasScheduledJobs ||= member.startsWith('repeat:');
      return collector.id(member, key);
    },
  });
  const aliases = new Map(orderedAliases(ids, { keepNumbers: input.snapshots.length > 0, hasScheduledJobs }));
  // Copies of a scheduler stay recognisable by sharing one alias, followed by invented timestamps.
  for (const { queue } of input.snapshots.map(factsFromSnapshot)) {
    const copies = findCopies(queue.schedulers, queue.now) ?? [];
    const [alias] = copies.map(({ id }) => aliases.get(id));
    const today = queue.now - (queue.now % DAY);
    for (const [index, { id }] of copies.entries()) aliases.set(id, `${alias}-${today + index}`);
  }
  const approximations = approximateScores(scores);
  return rebuildInput(
    input,
    createPolicy(
      keys,
      (id) => aliases.get(id)!,
      (score) => approximations.get(score)!,
    ),
  );
}

function collectInto<T>(set: Set<T>): (value: T) => T {
  return (value) => {
    set.add(value);
    return value;
  };
}

function createPolicy(keys: KeyRedactor, aliasId: Alias, approximate: (score: number) => number): Policy {
  const aliasName = sequentialAliases('name');
  const id: Alias = (member) => redactId(member, aliasId, aliasName);
  const redactValue = (value: string, type: FieldType = 'opaque'): string => {
    if (value === '') return value;
    switch (type) {
      case 'id':
        return id(value);
      case 'name':
        return aliasName(value);
      case 'queue':
        return keys.queue(value);
      case 'queue-name':
        return isQueueName(value) ? keys.queueName(value) : REMOVED;
      case 'status':
        return RQ_STATUS.test(value) ? value : REMOVED;
      case 'options':
        return redactOptions(value);
      case 'traces':
        return JSON.stringify(Array.from({ length: countTraces(value) }, () => REMOVED));
      case 'opaque':
        // Any other `returnvalue` would mean that the job succeeded.
        return value === 'null' ? value : REMOVED;
      default:
        if (FLAG.test(value)) return value;
        return isPlausible(Number(value), type) ? String(Number(value)) : REMOVED;
    }
  };
  return {
    includes: (reply) => isRelevant(reply, keys),
    includesKey: (name) => keys.isKnown(name),
    queue: (name) => keys.queue(name),
    key: (name) => keys.key(name, id),
    pattern: (glob) => keys.pattern(glob),
    id: (member, key) => (key?.endsWith(':marker') && /^[01]$/.test(member) ? member : id(member)),
    score: (score, key) => (isPlausibleScore(score, key) ? score : approximate(score)),
    number: (value, kind) => (isPlausible(value, kind) ? value : undefined),
    field: (name, value) => (fieldType(name) ? [name, redactValue(value, fieldType(name))] : [REMOVED, REMOVED]),
    value: (value, key) => redactValue(value, NUMERIC_KEYS.get(keys.suffixOf(key))),
    text: () => REMOVED,
  };
}

function redactOptions(json: string): string {
  const options = parseOptions(json);
  const isSafe =
    options &&
    isPlausible(options.delay, 'duration') &&
    isPlausible(options.attempts, 'count') &&
    isPlausible(options.prevMillis, 'time');
  return isSafe ? JSON.stringify(options, (_, value: unknown) => value || undefined) : REMOVED;
}

function isRelevant({ command, content }: PastedReply, keys: KeyRedactor): boolean {
  if (content.kind === 'error') return true;
  if (command)
    return /^(?:TIME|EXEC|KEYS|SCAN)$/i.test(command[0]!) || command.slice(1).some((word) => keys.isKnown(word));
  if (content.kind !== 'value') return true;
  // A small number on its own could be anything, such as a PIN.
  const number = numberOf(content) ?? 0;
  return number >= MIN_LARGE_SCORE && isPlausibleScore(number);
}
