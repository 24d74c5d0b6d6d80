import { DAY } from '#lib/time.ts';
import { runExclusively } from '#engine/runtime/execution.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { follow } from '../search.ts';
import { Trial } from '../trial.ts';
import type { QueueDriver } from './queue-driver.ts';
import { BACKLOGS, type Costs } from './report.ts';
import { catchFailure, runScenario } from './run-scenario.ts';

/** Enough for a queue that promotes 100 jobs per call to catch up with the backlog. */
const WARM_UP_JOBS = 60;
const MEASURED_JOBS = 20;
/** A queue that reads its whole backlog gets fewer jobs, so that measuring it ends. */
const MAX_COMMANDS_PER_PHASE = 20_000;
const MAX_WORK_PER_PHASE = 5_000_000;
const PRIORITIES = 5;

/* oxlint-disable no-await-in-loop -- jobs are added and taken one after another */

/**
 * Measures one job's `add()`, `take()` and `finish()` while other jobs wait, half of them due and half delayed.
 * This evaluates the reader's code and is not a sandbox.
 */
export function measureCosts(file: ProgramFile, onProgress?: () => void, backlogs = BACKLOGS): Promise<Costs> {
  return runExclusively(async () => {
    const costs: Costs = [];
    for (const backlog of backlogs) {
      let perJob: Costs[number]['perJob'];
      const scenario = async (queue: QueueDriver): Promise<void> => {
        queue.trial.isHurried = true;
        for (let i = 0; i < backlog; i += 1)
          await queue.add(`waiting${i}`, { delay: i % 2 === 0 ? 0 : DAY + i, priority: 1 + (i % PRIORITIES) });
        await runJobs(queue, 'warm', WARM_UP_JOBS);
        perJob = await runJobs(queue, 'measured', MEASURED_JOBS);
      };
      await catchFailure(runScenario(new Trial(file, { isLarge: true, onProgress }), scenario, follow([])));
      costs.push({ backlog, perJob });
    }
    return costs;
  });
}

async function runJobs(queue: QueueDriver, prefix: string, maxJobs: number): Promise<Costs[number]['perJob']> {
  const { counts, redis } = queue.trial;
  const before = { ...counts, work: redis.budget.spent };
  let [jobs, commands, work] = [0, 0, 0];
  while (jobs < maxJobs && commands < MAX_COMMANDS_PER_PHASE && work < MAX_WORK_PER_PHASE) {
    await queue.add(`${prefix}${jobs}`, { delay: 10, priority: 1 + (jobs % PRIORITIES) });
    await queue.wait(20);
    await queue.expectJob();
    jobs += 1;
    commands = counts.commands - before.commands;
    work = redis.budget.spent - before.work;
  }
  return { roundTrips: (counts.roundTrips - before.roundTrips) / jobs, commands: commands / jobs, work: work / jobs };
}
