import { matchesGlob, toBytes } from '#engine/redis/index.ts';
import { findPrefix } from '../../facts/model/find-queues.ts';
import { buildModel } from '../../facts/model/paste-model.ts';
import { isPart, UNNAMED_PREFIX } from '../../facts/model/pasted-queue.ts';
import { membersOf } from '../../facts/model/reply-content.ts';
import type { PastedReply } from '../../parse/index.ts';
import type { ParsedInput } from '../../parse/input.ts';
import { REMOVED } from '../rebuild/policy.ts';
import { sequentialAliases, type Alias } from './aliases.ts';
import { parseScheduledId } from './ids.ts';

const DEFAULT_PREFIX = /^\{?(?:bull|bullmq|emq)\}?$/;
/** Excludes addresses and generated ids, which per-customer queues use as names, and anything that looks like an alias. */
const PLAIN_NAME = /^\{?(?!(?:queue|prefix|key)-\d)[a-z][a-z_-]{0,39}\d?\}?$/i;
/** Unlike `active` or `meta`, these suffixes are unlikely outside BullMQ. */
const DISTINCTIVE_PARTS = ['prioritized', 'stalled-check', 'waiting-children'] as const;
const OTHER_PART = /^(?:waiting|groups|de|metrics(?::(?:completed|failed)(?::data)?)?)$/;
const JOB_SUFFIX = /:(?:lock|logs|dependencies|processed|failed)$/;
const NAMESPACE = /^(?:repeat|de|groups|metrics):/;

/** The key segments that other queue systems define. */
const SYSTEM_WORDS: ReadonlySet<string> = new Set(
  `sidekiq resque rq arq asynq bq laravel celery dramatiq hangfire {hangfire} queue queues default schedule scheduled
  scheduler scheduled_jobs delayed_queue_schedule retry retries dead working wip finished deferred canceled
  intermediate health-check lease archived pending waiting reserved unacked_index __heartbeats__ dequeued
  job processes processing unacked`.split(/\s+/),
);
/** The same, where an application’s name shares the segment. */
const SYSTEM_SUFFIX =
  /(?:[_-]database[_-]queues|laravel[_-]queues|[_-]unacked_index|hangfire\}?|\.[DX]Q|\p{Cc}{2}\d)$/iu;

/** Rebuilds key names from known parts and aliases. */
export class KeyRedactor {
  /** The key prefix of every queue, such as `bull:mail:`. */
  readonly #queues = new Set<string>();
  /** The words that are certainly a queue’s name or prefix. */
  readonly #kept = new Set<string>();
  /** The keys that a diagnosis describes, and the other queue system that owns each, if any. */
  readonly #listed: ReadonlyMap<string, string | undefined>;
  readonly #aliasQueue = sequentialAliases('queue');
  readonly #aliasPrefix = sequentialAliases('prefix');
  readonly #aliasSegment = sequentialAliases('key');

  constructor({ paste, snapshots }: ParsedInput) {
    const { queues, listings } = buildModel(paste);
    const prefixes = new Set(queues.map(({ keyPrefix }) => keyPrefix));
    // A name from a log or dashboard may be any word, unless a key confirms it.
    const inKeys = new Set(paste.replies.flatMap(keyNames).map((name) => findPrefix(name, prefixes)));
    for (const queue of queues) {
      const isBull = DEFAULT_PREFIX.test(queue.prefix) || DISTINCTIVE_PARTS.some((part) => queue.part(part)?.exists);
      this.#addQueue(queue.keyPrefix, isBull && inKeys.has(queue.keyPrefix));
    }
    for (const { queue, hasMeta, hasIdCounter } of snapshots)
      this.#addQueue(`${toBytes(queue)}:`, DEFAULT_PREFIX.test(queue.split(':', 1)[0]!) || (hasMeta && hasIdCounter));
    this.#listed = new Map(listings.map(({ name, system }) => [name, system]));
  }

  isKnown(name: string): boolean {
    return this.#listed.has(name) || this.suffixOf(name) !== undefined;
  }

  /** The rest of a key after its queue’s prefix, or undefined if it belongs to no queue. */
  suffixOf(name: string): string | undefined {
    const prefix = this.#listed.get(name) ? undefined : findPrefix(name, this.#queues);
    return prefix && name.slice(prefix.length);
  }

  /** Takes and returns `prefix:name`. The halves get separate aliases, so a prefix mismatch still shows. */
  queue(qualified: string): string {
    if (`${qualified}:` === UNNAMED_PREFIX) return qualified;
    const segments = qualified.split(':');
    const name = this.queueName(segments.pop()!);
    const prefix = segments.map((word) =>
      DEFAULT_PREFIX.test(word) ? word : this.#keepOrAlias(word, this.#aliasPrefix),
    );
    return [...prefix, name].join(':');
  }

  queueName(name: string): string {
    return this.#keepOrAlias(name, this.#aliasQueue);
  }

  key(name: string, redactId: Alias): string {
    const suffix = this.suffixOf(name);
    if (suffix === undefined)
      return name
        .split(':')
        .map((segment) => this.#segment(segment, this.#listed.get(name)))
        .join(':');
    return `${this.queue(name.slice(0, -suffix.length - 1))}:${redactSuffix(suffix, redactId)}`;
  }

  /** Returns a pattern that matches the same keys or, failing that, none. A wider one would imply that keys are missing. */
  pattern(glob: string): string {
    if (/^(?:(?:bull|emq):?)?\*$/.test(glob)) return glob;
    const matched = glob.endsWith('*') ? [...this.#queues].filter((prefix) => matchesGlob(glob, prefix)) : [];
    if (matched.length === 1) return `${this.queue(matched[0]!.slice(0, -1))}:*`;
    const matchesAll =
      matched.length > 1 &&
      matched.length === this.#queues.size &&
      [...this.#listed.keys()].every((name) => matchesGlob(glob, name));
    return matchesAll ? '*' : REMOVED;
  }

  #addQueue(keyPrefix: string, isProven: boolean): void {
    this.#queues.add(keyPrefix);
    const words = keyPrefix.split(':').slice(0, -1);
    // With more than two segments, some may be part of a job’s id.
    if (!isProven || words.length !== 2) return;
    for (const word of words) if (PLAIN_NAME.test(word)) this.#kept.add(word);
  }

  #keepOrAlias(word: string, alias: Alias): string {
    if (this.#kept.has(word)) return word;
    return word.includes('{') ? `{${alias(word)}}` : alias(word);
  }

  #segment(segment: string, system: string | undefined): string {
    if (isPart(segment) || DEFAULT_PREFIX.test(segment) || SYSTEM_WORDS.has(segment) || JOB_SUFFIX.test(`:${segment}`))
      return segment;
    if (!system) return this.#aliasSegment(segment);
    if (system === 'Celery' && /^\d$/.test(segment)) return segment;
    if (system === 'Sidekiq' && /sidekiq/i.test(segment)) return `sidekiq-${this.#aliasSegment(segment)}`;
    const suffix = SYSTEM_SUFFIX.exec(segment)?.[0] ?? '';
    return this.#segment(segment.slice(0, segment.length - suffix.length), undefined) + suffix;
  }
}

function keyNames({ command = [], content }: PastedReply): readonly string[] {
  return /^(?:KEYS|SCAN)$/i.test(command[0] ?? '') ? membersOf(content) : command.slice(1, 2);
}

function redactSuffix(suffix: string, redactId: Alias): string {
  if (isPart(suffix) || OTHER_PART.test(suffix)) return suffix;
  const ending = JOB_SUFFIX.exec(suffix)?.[0] ?? '';
  const id = suffix.slice(0, suffix.length - ending.length);
  const namespace = parseScheduledId(id) ? '' : (NAMESPACE.exec(id)?.[0] ?? '');
  return namespace + redactId(id.slice(namespace.length)) + ending;
}
