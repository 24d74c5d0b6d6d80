import { countedPart, PAUSED_FIELD } from '../../parse/fields.ts';
import type { NumberKind } from './policy.ts';

/** Only the presence of an `opaque` field matters to a diagnosis. */
export type FieldType =
  | NumberKind
  | 'id'
  | 'name'
  | 'queue-name'
  | 'queue'
  | 'status'
  | 'options'
  | 'traces'
  | 'opaque';

const NAMES: Partial<Record<FieldType, string>> = {
  time: 'timestamp processedOn finishedOn startDate endDate next',
  duration: 'delay duration every offset',
  count:
    'priority atm ats stc attempts attemptsMade attemptsStarted stalledCounter concurrency max limit ic opts.maxLenEvents',
  id: 'id key jid rjk repeatJobKey nrjid deid deduplicationId',
  name: 'name',
  status: 'status',
  queue: 'queueQualifiedName',
  options: 'opts',
  traces: 'stacktrace',
  opaque: 'data progress returnvalue returnValue failedReason parent parentKey unprocessed pattern tz version',
};
const TYPES = new Map(
  Object.entries(NAMES).flatMap(([type, names]) => names.split(' ').map((name) => [name, type as FieldType] as const)),
);

/** Returns the type of a known field of a job, a scheduler, a queue’s settings or its counts. */
export function fieldType(name: string): FieldType | undefined {
  if (/^queue(?:name)?$/i.test(name)) return 'queue-name';
  return countedPart(name) || PAUSED_FIELD.test(name) ? 'count' : TYPES.get(name);
}
