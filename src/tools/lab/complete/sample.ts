import { toLiteral } from './edits.ts';
import type { Shape } from './shape.ts';

const HOST = "process.env.REDIS_HOST ?? '127.0.0.1'";
const PORT = 'Number(process.env.REDIS_PORT ?? 6379)';
export const REDIS_OPTIONS = [`host: ${HOST}`, `port: ${PORT}`];

const CLIENT_METHOD = /^(?:quit|disconnect|duplicate|on|set|ping|zadd|hset|incr|multi|pipeline)$/;

/** Plausible values, by the last words of a name. The first match wins. */
const VALUES: readonly (readonly [RegExp, string])[] = [
  [/^(?:is|has|should|was) .*(?:err|fail|limit|abort|cancel|stop|clos|shut)|^(?:err|error|failed)$|\bfail$/, 'false'],
  [/^(?:is|has|should|can|was) |\b(?:ok|success|enabled|valid)$/, 'true'],
  [/\b(?:email|email address|to|from|recipient)$/, "'ada@example.com'"],
  [/\bredis ur[il]$/, "process.env.REDIS_URL ?? 'redis://127.0.0.1:6379'"],
  [/^(?:connection|redis)$/, `{ ${REDIS_OPTIONS.join(', ')} }`],
  [/\bredis (?:host|hostname)$/, HOST],
  [/\bredis port$/, PORT],
  [/\bredis (?:password|pass|username|user|tls)$/, 'undefined'],
  [/\b(?:db|redis database)$/, '0'],
  [/\b(?:ur[il]|link|endpoint|webhook)$/, "'https://example.com/1'"],
  [/\bhost$/, "'127.0.0.1'"],
  [/\bport$/, '6379'],
  [/\b(?:cron|pattern|cron expression)$/, "'* * * * *'"],
  [/\b(?:tz|time ?zone)$/, "'UTC'"],
  [/\b(?:delay|duration|ms|millis|milliseconds|timeout|ttl|interval|every)$/, '1000'],
  [/\b(?:timestamp|now)$/, 'Date.now()'],
  [/\b(?:date|time|at)$/, 'new Date(Date.now() + 5000)'],
  [/^(?:max|min|num) |\b(?:count|limit|amount|total|price|quantity|size|attempts|retries|concurrency)$/, '3'],
  [/\b(?:priority|score|seconds|number|index|progress|width|height|[a-cinxy])$/, '3'],
  [/\b(?:data|payload|opts|options|config|settings|params)$/, '{}'],
];

const wordsOf = (name: string): string =>
  name
    .replaceAll(/([a-z\d])([A-Z])/g, '$1 $2')
    .replaceAll(/[_$]+/g, ' ')
    .trim()
    .toLowerCase();

export const toKebabCase = (name: string): string => wordsOf(name).replaceAll(' ', '-');

const indent = (code: string): string => code.replaceAll(/^/gm, '  ');

function plainValue(name: string, path: string, { type, alias, comparisons }: Shape): string {
  const [compared] = comparisons;
  if (compared !== undefined && compared !== '') return toLiteral(compared);
  const isRedisSetting = /redis/i.test(path);
  const known = [...(isRedisSetting ? [`redis ${name}`] : []), name, alias ?? ''].map(
    (word) => VALUES.find(([pattern]) => pattern.test(wordsOf(word)))?.[1],
  );
  const value = known.find(Boolean);
  if (type === 'object') return value?.startsWith('{') ? value : '{}';
  if (type === 'number') return value && /^\d|Date|Number/.test(value) ? value : '3';
  if (type === 'string' && !value?.endsWith("'")) return toLiteral(toKebabCase(name));
  if (type === 'boolean' && !value) return 'true';
  return value ?? toLiteral(`${toKebabCase(name).replace(/-id$/, '')}-1`);
}

const canBeNumber = ({ properties, item, tuple, type, isPromise }: Shape): boolean =>
  properties.size === 0 && !item && !tuple && !isPromise && type !== 'string';

function sampleFunction(path: string, name: string, result: Shape, wait: string): string {
  if (name === 'getTime' && canBeNumber(result)) return '() => Date.now() + 5000';
  const returned = result.isRead ? sampleValue(result.alias ?? name, result, wait, `${path}()`) : undefined;
  if (!result.isAwaited && returned) return `() => ${returned.startsWith('{') ? `(${returned})` : returned}`;
  const log = `console.log(${toLiteral(`called ${path}()`)})`;
  if (!result.isAwaited) return `() => ${log}`;
  return `async () => {\n${indent([`${log};`, wait, ...(returned ? [`return ${returned};`] : [])].join('\n'))}\n}`;
}

/**
 * Code for a value that has a shape.
 * @param wait the statement with which an async function takes some time
 * @param path how a function names itself in its log line
 */
export function sampleValue(name: string, shape: Shape, wait: string, path = name): string {
  const { properties, result, item, tuple } = shape;
  const members = (of: Shape): (readonly [string, string])[] =>
    [...of.properties].map(([key, part]) => [
      /^[a-z_$][\w$]*$/i.test(key) ? key : toLiteral(key),
      sampleValue(key, part, wait, `${path}.${key}`),
    ]);
  if (shape.isClass) {
    if (/(?:Error|Exception)$/.test(name)) return 'class extends Error {}';
    const fields = [
      ...members(shape).map(([key, value]) => `static ${key} = ${value};`),
      ...(result ? members(result) : []).map(([key, value]) => `${key} = ${value};`),
    ];
    return fields.length === 0 ? 'class {}' : `class {\n${indent(fields.join('\n'))}\n}`;
  }
  const isClient = /connection|redis/i.test(name) && [...properties.keys()].some((key) => CLIENT_METHOD.test(key));
  if (isClient) return `new Redis({ ${REDIS_OPTIONS.join(', ')}, maxRetriesPerRequest: null })`;
  const entries = members(shape).map(([key, value]) => `${key}: ${value}`);
  const line = `{ ${entries.join(', ')} }`;
  const object = line.length > 70 || line.includes('\n') ? `{\n${indent(entries.join(',\n'))},\n}` : line;
  if (result) {
    const callable = sampleFunction(path, name, result, wait);
    return properties.size > 0 ? `Object.assign(${callable}, ${object})` : callable;
  }
  if (properties.size > 0) return object;
  if (tuple) return `[${tuple.map(([part, partShape]) => sampleValue(part, partShape, wait)).join(', ')}]`;
  if (item && shape.type !== 'string') return `[${sampleValue(item.alias ?? name.replace(/s$/, ''), item, wait)}]`;
  return plainValue(name, path, shape);
}
