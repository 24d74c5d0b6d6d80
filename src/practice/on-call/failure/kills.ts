import { decodeWrite, type JobRecord, type RunResult } from '#engine/runtime/index.ts';
import type { Incident } from '../incident.ts';
import { hasValue, type Subject } from './subject.ts';

/** One time that the supervisor killed the reader's code. Times are in ms since the start of the run. */
export interface Kill {
  readonly at: number;
  readonly line: number;
  readonly restartedAt: number;
  /** The start of the request that was sent again, as JSON. Empty if there was none. */
  readonly request: string;
  /** Whether the code had just changed a key, other than by taking a request. */
  readonly isAfterWrite: boolean;
}

export function listKills({ exercise, list }: Incident, result: RunResult): Kill[] {
  const { injectedFaults = [], lines, record, endedAt } = result;
  const restarts = lines.filter(
    ({ process, text }) => process === exercise.harness.name && text.startsWith('restarted '),
  );
  const writes = record.writes
    .map(decodeWrite)
    .filter(({ process, words }) => process === exercise.starter.name && words[1] !== list);
  return injectedFaults.flatMap((fault) => {
    if (fault.kind !== 'kill' || fault.line === undefined) return [];
    const restart = restarts.find(({ at }) => at > fault.at);
    return {
      at: fault.at,
      line: fault.line,
      restartedAt: restart?.at ?? endedAt,
      request: restart?.text.split(', and resent ')[1] ?? '',
      isAfterWrite: writes.some(({ at }) => at === fault.at),
    };
  });
}

/**
 * Returns the kills that interrupted the subject's latest request, stalled its jobs or kept the code down at the time
 * `at`. If there are none, returns the last kill before then. These are not always the cause, so the log lists every kill.
 */
export function selectKills(
  kills: readonly Kill[],
  { name, action }: Subject,
  jobs: readonly JobRecord[],
  at: number,
): Kill[] {
  const earlier = kills.filter((kill) => kill.at <= at);
  const stalls = jobs.flatMap(({ spans }) => spans).filter(({ outcome }) => outcome === 'stalled');
  const inRequests = earlier.filter(({ request }) => hasValue(request, name) || hasValue(request, action));
  const afterWrites = inRequests.filter(({ isAfterWrite }) => isAfterWrite);
  const suspects = afterWrites.length > 0 ? afterWrites : inRequests;
  const related = earlier.filter(
    (kill) =>
      (suspects.includes(kill) && kill.request === suspects.at(-1)!.request) ||
      kill.restartedAt > at ||
      stalls.some(({ from, to = Infinity }) => from <= kill.at && kill.at <= to),
  );
  if (related.length === 0) return earlier.slice(-1);
  // A loop is killed on the same line many times.
  return related.filter((kill) => kill === related.findLast(({ line }) => line === kill.line));
}
