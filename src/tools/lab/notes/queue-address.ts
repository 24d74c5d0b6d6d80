import { code, list } from '#lib/words.ts';

/** The three things that a producer and a worker must agree on. */
interface Address {
  readonly name: string;
  readonly prefix: string;
  readonly database: string;
}

const PARTS = ['name', 'prefix', 'database'] as const;
const DATABASE = / \(database (\d+)\)$/;

/** Reads the record's name for a queue, such as `bull:mail (database 2)`. Only the prefix can contain a colon. */
export function parseQueue(queue: string): Address {
  const database = DATABASE.exec(queue)?.[1] ?? '0';
  const key = withoutDatabase(queue);
  const colon = key.lastIndexOf(':');
  return { name: key.slice(colon + 1), prefix: key.slice(0, Math.max(colon, 0)), database };
}

export const withoutDatabase = (queue: string): string => queue.replace(DATABASE, '');

export function differingParts(a: string, b: string): (keyof Address)[] {
  const [first, second] = [parseQueue(a), parseQueue(b)];
  return PARTS.filter((part) => first[part] !== second[part]);
}

/** The queue's name as code, followed by any other parts that are asked for. */
export function describeQueue(queue: string, parts: readonly (keyof Address)[] = []): string {
  const { name, prefix, database } = parseQueue(queue);
  const details = [
    ...(parts.includes('prefix') ? [`prefix ${code(prefix)}`] : []),
    ...(parts.includes('database') ? [`database ${database}`] : []),
  ];
  return details.length > 0 ? `${code(name)} (${list(details)})` : code(name);
}
