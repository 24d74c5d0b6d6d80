import { formatScore, parseDouble, toBytes, toText } from '#engine/redis/index.ts';
import type { ServerFacts } from '../../parse/messages/server-facts.ts';
import type { Promotion, Snapshot, SnapshotJob, SnapshotStart } from '../../snapshot/schema.ts';
import type { NumberKind, Policy } from './policy.ts';

const SCRIPT_COMMAND =
  /^(?:TIME|INFO|SCAN|H?EXISTS|SRANDMEMBER|PTTL|(?:HM?)?GET|L(?:LEN|RANGE)|Z(?:SCORE|COUNT|CARD|RANGE(?:BYSCORE)?)|[XZ]REVRANGE)$/;

/** The names and words are already allow-listed, which leaves the numbers. */
export function rebuildServerFacts(server: ServerFacts, policy: Policy): ServerFacts {
  const kept = Object.entries(server).filter(
    ([name, value]) =>
      typeof value !== 'number' || policy.number(value, name.includes('mem') ? 'bytes' : 'counter') !== undefined,
  );
  return Object.fromEntries(kept);
}

/** Names every field explicitly, so that one added to the schema is never shared by accident. */
export function rebuildSnapshot(snapshot: Snapshot, policy: Policy): Snapshot {
  const { keys, meta, events, recent, duplicate, deduplicated, waits, scan, limiterCount } = snapshot;
  const { plain, other } = waits ?? {};
  const text = (kind: 'id' | 'key' | 'queue' | 'text', value: string): string => toText(policy[kind](toBytes(value)));
  const number = (kind: NumberKind) => (value: number | undefined) =>
    value === undefined ? undefined : policy.number(value, kind);
  const [time, duration, count, counter] = [number('time'), number('duration'), number('count'), number('counter')];
  // A size is required, so an implausible one is rounded like a score.
  const size = (value: number): number => count(value) ?? policy.score(value);
  const score = (value: string, part = ''): string =>
    formatScore(policy.score(parseDouble(value) ?? Number(value), `:${part}`));
  const areTimes = (...values: number[]): boolean => values.every((value) => time(value) !== undefined);
  const hasPlainWait = plain && areTimes(plain.at, plain.readyAt);
  const hasOtherWait = other && areTimes(other.at, other.readyFrom);
  const promotion = ({ at, dueAt, sweptAt }: Promotion): Promotion => ({
    at,
    dueAt: time(dueAt),
    sweptAt: time(sweptAt),
  });
  const job = (source: SnapshotJob, part?: string): SnapshotJob => ({
    id: text('id', source.id),
    score: source.score && score(source.score, part),
    missing: source.missing,
    timestamp: time(source.timestamp),
    priority: count(source.priority),
    delay: duration(source.delay),
    queuedAt: time(source.queuedAt),
    promotion: source.promotion && areTimes(source.promotion.at) ? promotion(source.promotion) : undefined,
    processedOn: time(source.processedOn),
    finishedOn: time(source.finishedOn),
    atm: count(source.atm),
    stc: count(source.stc),
    isParent: source.isParent,
    lockTtl: duration(source.lockTtl),
    hasProgress: source.hasProgress,
    progressAt: time(source.progressAt),
    failedChildren: count(source.failedChildren),
  });
  const lateStart = ({ runBefore: run, ...start }: SnapshotStart): SnapshotStart => ({
    id: text('id', start.id),
    at: start.at,
    priority: count(start.priority),
    longestGap: duration(start.longestGap),
    runBefore: run && areTimes(run.from, run.to) ? { id: text('id', run.id), from: run.from, to: run.to } : undefined,
    otherStarts: count(start.otherStarts),
    overtakers: count(start.overtakers),
    seenFor: duration(start.seenFor),
    limitedFor: duration(start.limitedFor),
    fullFor: duration(start.fullFor),
  });
  const key = (part: keyof typeof keys): typeof keys.wait => ({
    count: size(keys[part].count),
    jobs: keys[part].jobs.map((source) => job(source, part)),
    truncated: keys[part].truncated,
    last: keys[part].last?.map((source) => job(source, part)),
  });

  return {
    version: snapshot.version,
    queue: text('queue', snapshot.queue),
    now: time(snapshot.now),
    keys: {
      wait: key('wait'),
      paused: key('paused'),
      active: key('active'),
      prioritized: key('prioritized'),
      delayed: key('delayed'),
      'waiting-children': key('waiting-children'),
      completed: key('completed'),
      failed: key('failed'),
    },
    dueCount: count(snapshot.dueCount),
    priorities: snapshot.priorities.map((tier) => ({
      count: size(tier.count),
      ahead: size(tier.ahead),
      job: job(tier.job, 'prioritized'),
    })),
    prioritiesTruncated: snapshot.prioritiesTruncated,
    schedulers: snapshot.schedulers.map((scheduler) => ({
      id: text('id', scheduler.id),
      score: score(scheduler.score),
      job: job(scheduler.job),
      every: duration(scheduler.every),
      limit: count(scheduler.limit),
      ic: count(scheduler.ic),
      endDate: time(scheduler.endDate),
    })),
    schedulersTruncated: snapshot.schedulersTruncated,
    meta: {
      paused: count(meta.paused),
      concurrency: count(meta.concurrency),
      max: count(meta.max),
      duration: duration(meta.duration),
    },
    hasMeta: snapshot.hasMeta,
    hasIdCounter: snapshot.hasIdCounter,
    hasMarker: snapshot.hasMarker,
    bullPaused: snapshot.bullPaused,
    stalledCheckTtl: duration(snapshot.stalledCheckTtl),
    limiterCount: counter(Number(limiterCount)) === undefined ? undefined : limiterCount,
    limiterTtl: duration(snapshot.limiterTtl),
    events: {
      oldest: time(events.oldest),
      newest: time(events.newest),
      paused: time(events.paused),
      resumed: time(events.resumed),
      completed: time(events.completed),
      failed: time(events.failed),
      stalled: time(events.stalled),
      meanRun: duration(events.meanRun),
      longestRun: duration(events.longestRun),
      longestGap: duration(events.longestGap),
      truncated: events.truncated,
    },
    history: snapshot.history,
    recent: recent && {
      firstFailure: time(recent.firstFailure),
      failed: size(recent.failed),
      completed: size(recent.completed),
    },
    duplicate:
      duplicate && time(duplicate.at) !== undefined ? { at: duplicate.at, job: job(duplicate.job) } : undefined,
    deduplicated:
      deduplicated && time(deduplicated.at) !== undefined
        ? {
            count: size(deduplicated.count),
            addedAt: time(deduplicated.addedAt),
            at: deduplicated.at,
            ttl: duration(deduplicated.ttl),
            job: job(deduplicated.job, 'delayed'),
          }
        : undefined,
    starts: snapshot.starts
      .filter(({ at, ended }) => time(at) !== undefined && (!ended || time(ended.at) !== undefined))
      .map(({ at, ended, job: started }) => ({
        at,
        job: job(started),
        ended: ended && { at: ended.at, outcome: ended.outcome },
      })),
    waits: waits && {
      count: size(waits.count),
      from: time(waits.from),
      // A wait that can’t be shared must not look prompt.
      hasUnknown: waits.hasUnknown || (plain && !hasPlainWait) || (other && !hasOtherWait) || undefined,
      plain: hasPlainWait ? { ...lateStart(plain), readyAt: plain.readyAt, isExact: plain.isExact } : undefined,
      other: hasOtherWait ? { job: job(other.job), at: other.at, readyFrom: other.readyFrom } : undefined,
    },
    lateStarts: snapshot.lateStarts
      ?.filter((start) => areTimes(start.at, start.promotion.at))
      .map((start) => ({ ...lateStart(start), promotion: promotion(start.promotion) })),
    info: snapshot.info && rebuildServerFacts(snapshot.info, policy),
    databases: snapshot.databases?.flatMap((database) => count(database) ?? []),
    scan: scan && { queues: scan.queues.map((name) => text('queue', name)), truncated: scan.truncated },
    errors: snapshot.errors.map(({ command, wrongType }) => ({
      command: SCRIPT_COMMAND.test(command) ? command : text('text', command),
      wrongType: wrongType && text('key', wrongType),
    })),
  };
}
