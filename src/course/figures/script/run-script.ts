import { Queue, type Scripts } from '#engine/queue/index.ts';
import { Scripting, type Trace } from '#engine/lua/index.ts';
import { Budget, Redis } from '#engine/redis/index.ts';
import { nextAtMinute } from '../shared/data/hours.ts';
import { OPENS } from '../shared/data/jobs.ts';
import type { Walkthrough, QueueSetup, Values } from './walkthrough.ts';

export interface ScriptRun {
  /** The commands that set up the queue. */
  readonly before: readonly (readonly string[])[];
  readonly trace: Trace;
}

/** When every setup begins, in Unix ms. */
export const NOW = OPENS;

/** Runs a walkthrough on a fresh simulator and traces its script. */
export function runScript(
  walkthrough: Pick<Walkthrough, 'file' | 'setUp' | 'run'>,
  scripts: Scripts,
  values: Values,
  budget = new Budget(),
): ScriptRun {
  const scripting = new Scripting();
  let now = NOW;
  const redis = new Redis({ now: () => now, commands: scripting.commands, budget });
  // A script’s own commands are logged in place of its EVAL.
  const log: (readonly string[])[] = [];
  redis.observer = ({ words }) => {
    if (words[0] !== 'EVAL') log.push(words);
  };
  const queueAhead = (ms: number): Queue =>
    new Queue(redis, 'mail', { scripts, now: () => now + ms, nextSlot: nextFullHour });
  const setup: QueueSetup = {
    queue: queueAhead(0),
    queueAhead,
    scripts,
    call: (...words) => void redis.call(...words),
    pass(ms) {
      const keys = [...redis.db.keys()];
      now += ms;
      // The figure’s clock stands still, so expiry is replayed as a DEL.
      for (const key of keys) if (redis.db.get(key) === undefined) log.push(['DEL', key]);
    },
  };
  walkthrough.setUp(setup, values);
  const before = [...log];
  const begun = performance.now();
  const { result: thrown, traces } = scripting.record(() => thrownBy(() => walkthrough.run(setup, values)));
  // Read by bench/trace.ts.
  performance.measure(`${walkthrough.file}, traced`, { start: begun });
  const [trace] = traces;
  // A script’s own errors are already in the trace, as its reply.
  if (!trace) throw thrown ?? new Error('the walkthrough ran no script');
  return { before, trace };
}

/** How many commands the script has sent at a position. */
export function sentBefore({ trace }: ScriptRun, position: number): number {
  return trace.steps[position]?.sent ?? trace.commands.length;
}

/** The first position after the command with this index, or else the end. */
export function positionAfter({ trace: { steps } }: ScriptRun, command: number): number {
  const position = steps.findIndex(({ sent }) => sent > command);
  return position === -1 ? steps.length : position;
}

/** Handles the only pattern in use, to avoid loading cron-parser. */
function nextFullHour(pattern: string, after: number): number {
  if (pattern !== '0 * * * *') throw new Error(`Walkthroughs do not support the pattern ${pattern}`);
  return nextAtMinute(0, after);
}

function thrownBy(action: () => void): unknown {
  try {
    action();
    return undefined;
  } catch (error) {
    return error;
  }
}
