import api from 'virtual:bullmq-api';
import type { ClassName, Shape, ValueType } from './api-types.ts';

export const { classes } = api;
/** Such as `BullMQ 6`. */
export const RELEASE = `BullMQ ${api.version.split('.')[0]}`;

/** Looks up a name from the reader's code, which may be `constructor` or `__proto__`. */
export function own<Value>(record: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

export const shapeOf = (type: ValueType | undefined): Shape | undefined => api.shapes[type?.shape ?? -1];

const argumentOf = (method: string, index: number): ValueType => classes.Queue.members[method]!.parameters![index]!;

export const JOB_OPTIONS = argumentOf('add', 2);
export const SCHEDULE_OPTIONS = argumentOf('upsertJobScheduler', 1);
export const QUEUE_OPTIONS = classes.Queue.parameters[1]!;
export const WORKER_OPTIONS = classes.Worker.parameters[2]!;

export function hasMember(className: ClassName, name: string): boolean {
  const { members, hidden } = classes[className];
  return name in members || hidden.includes(name);
}
