import type { Worker } from 'bullmq';
import { code } from '#lib/words.ts';
import { discardMarker } from './counters.ts';
import { observeCalls } from './observe-calls.ts';
import type { VirtualProcess } from './virtual-process.ts';

/** In ms. A handler that carries on for longer has work of its own, and the promise may be a heartbeat or a watchdog. */
const PROMPT_RETURN = 10;

/** One call of a worker's handler. */
interface Attempt {
  readonly handler: unknown;
  readonly work: Work[];
  returnedAt: number;
}

/** What a statement started without keeping its promise. */
interface Work {
  readonly position: number;
  readonly startedAt: number;
  readonly wasPendingAt: (time: number) => boolean;
  /** How many of the attempts that may have started it have not completed. */
  attemptsLeft: number;
}

/**
 * Adds a notice when a job completes after its handler dropped the promise of work that had not finished, judging by the
 * first timer or `await` behind that promise. The statement must be written in the handler, or run before its first
 * `await`. It is ignored if it stores the promise, uses `void` or has an `await` of its own.
 */
export function watchForUnawaitedWork(prototype: Worker, process: VirtualProcess): void {
  const byJob = new WeakMap<object, Attempt>();
  const running = new Set<Attempt>();
  /** The attempt whose handler has not yet reached its first `await`. */
  let starting: Attempt | undefined;

  const callHandler = Reflect.get(prototype, 'callProcessJob') as Function;
  Reflect.set(prototype, 'callProcessJob', function (this: Worker, job: object, ...rest: unknown[]) {
    const attempt: Attempt = { handler: Reflect.get(this, 'processFn'), work: [], returnedAt: Infinity };
    const finish = (): void => {
      attempt.returnedAt = process.now;
      running.delete(attempt);
    };
    byJob.set(job, attempt);
    starting = attempt;
    try {
      const result: unknown = callHandler.call(this, job, ...rest);
      running.add(attempt);
      if (result instanceof Promise) result.then(finish, finish);
      else finish();
      return result;
    } finally {
      starting = undefined;
    }
  });

  process.meter.onDiscard = (position, id, waits) => {
    const marker = discardMarker(position, id);
    const attempts = starting ? [starting] : [...running].filter(({ handler }) => String(handler).includes(marker));
    if (attempts.length === 0) return;
    const wasPendingAt = followWaits(waits, process);
    const work = { position, startedAt: process.now, wasPendingAt, attemptsLeft: attempts.length };
    for (const attempt of attempts) attempt.work.push(work);
  };

  observeCalls(prototype, 'emit', ([event, job], worker) => {
    const attempt = event === 'completed' && byJob.get(job as object);
    // A handler that awaited its own worker's close() or pause() would never return.
    if (!attempt || worker.closing || worker.isPaused()) return;
    for (const work of attempt.work) {
      work.attemptsLeft -= 1;
      if (work.attemptsLeft > 0 || !work.wasPendingAt(attempt.returnedAt)) continue;
      const mistake = attempt.returnedAt - work.startedAt <= PROMPT_RETURN ? 'unawaited' : 'background-work';
      process.addNotice(describeUnawaited(worker.name), mistake, work.position);
    }
  });
}

/** Follows a statement's timers and awaited promises. A callback on the dropped promise would hide its rejection. */
function followWaits(waits: readonly object[], process: VirtualProcess): Work['wasPendingAt'] {
  const promises = waits.filter((wait) => wait instanceof Promise);
  let settledAt = Infinity;
  void Promise.allSettled(promises).then(() => (settledAt = process.now));
  return (time) => settledAt > time || waits.some((wait) => process.handles.has(wait));
}

function describeUnawaited(queue: string): string {
  return (
    `A job in ${code(queue)} completed, although work that its handler had started was still going on when the ` +
    'handler returned. BullMQ does not count that work towards `concurrency`, and will not retry the job if it fails. ' +
    'If the work is part of the job, `await` it, or use `await Promise.all(items.map(…))` for a list.'
  );
}
