import type { JobRecord, RunRecord } from './run-record.ts';
import { decodeWrite, encodeWrite } from './write.ts';

type Records = readonly (readonly [database: number, record: RunRecord])[];

/** Such as `bull:mail (database 2)`. A queue in database 0 keeps its name. */
function nameQueue(queue: string, database: number): string {
  return database === 0 ? queue : `${queue} (database ${database})`;
}

function withDatabase<T extends { readonly queue: string }>(entry: T, database: number): T {
  return { ...entry, queue: nameQueue(entry.queue, database) };
}

/** Numbers the items of all databases in order of time. Within a millisecond, each database keeps its own order. */
function interleave<T>(lists: readonly (readonly T[])[], timeOf: (item: T) => number): Map<T, number> {
  const sorted = lists.flat().toSorted((a, b) => timeOf(a) - timeOf(b));
  return new Map(sorted.map((item, index) => [item, index]));
}

function findEarliest(records: Records, field: 'writesEndAt' | 'jobsEndAt'): number | undefined {
  const times = records.flatMap(([, record]) => record[field] ?? []);
  return times.length > 0 ? Math.min(...times) : undefined;
}

/** Combines the records of a run's databases, by database number. It must include database 0. */
export function mergeRecords(byDatabase: ReadonlyMap<number, RunRecord>): RunRecord {
  if (byDatabase.size === 1) return byDatabase.get(0)!;
  const records: Records = [...byDatabase];
  const writes = records.map(([database, record]) => record.writes.map((text) => ({ ...decodeWrite(text), database })));
  const writeIndices = interleave(writes, ({ at }) => at);
  const spanOrders = interleave(
    records.map(([, { jobs }]) => jobs.flatMap(({ spans }) => spans).toSorted((a, b) => a.order - b.order)),
    ({ from }) => from,
  );
  const jobs = records.flatMap(([database, record], i) =>
    record.jobs.map((job): JobRecord => ({
      ...withDatabase(job, database),
      ...(job.parent && { parent: withDatabase(job.parent, database) }),
      spans: job.spans.map((span) => ({ ...span, order: spanOrders.get(span)! })),
      writes: job.writes.map((index) => writeIndices.get(writes[i]![index]!)!),
    })),
  );
  const collect = <T extends { readonly queue: string }>(
    getList: (record: RunRecord) => readonly T[] | undefined,
  ): T[] =>
    records.flatMap(([database, record]) => getList(record)?.map((entry) => withDatabase(entry, database)) ?? []);
  return {
    jobs: jobs.toSorted((a, b) => a.spans[0]!.order - b.spans[0]!.order),
    workers: collect(({ workers }) => workers).toSorted((a, b) => a.from - b.from),
    holds: collect(({ holds }) => holds).toSorted((a, b) => a.from - b.from),
    concurrencyLimits: collect(({ concurrencyLimits }) => concurrencyLimits),
    duplicates: collect(({ duplicates }) => duplicates),
    writes: [...writeIndices.keys()].map(encodeWrite),
    writesEndAt: findEarliest(records, 'writesEndAt'),
    jobsEndAt: findEarliest(records, 'jobsEndAt'),
  };
}
