import { runExclusively } from '#engine/runtime/execution.ts';
import { STEP_CHECKS } from '../queue/checks.ts';
import { catchFailure, runScenario } from '../queue/run-scenario.ts';
import { follow } from '../search.ts';
import { Trial } from '../trial.ts';
import { CallLog } from './call-log.ts';
import { DemoDriver } from './demo-driver.ts';
import { MAX_EVENTS, type Demo, type DemoRequest } from './demo.ts';
import { WORKLOADS } from './workloads.ts';

/**
 * Records a queue's calls during a step's workload, or during the race that it failed. This evaluates the reader's code
 * and is not a sandbox. The code's own errors are part of the result.
 */
export function recordDemo({ file, step, replay }: DemoRequest, onProgress?: () => void): Promise<Demo> {
  return runExclusively(async () => {
    const log = new CallLog();
    const trial = new Trial(file, { observer: log, onProgress });
    const driver = new DemoDriver(trial);
    const failedRace = replay?.order.length
      ? STEP_CHECKS[step - 1]!.checks.find(({ title }) => title === replay.check)?.scenarios[replay.scenario]
      : undefined;
    const scenario = failedRace ?? (() => WORKLOADS[step - 1]!(driver));
    const failure = await catchFailure(runScenario(trial, scenario, follow(replay?.order ?? [])));
    return {
      step: step as Demo['step'],
      jobs: log.jobs,
      events: log.events.slice(0, MAX_EVENTS),
      end: trial.now,
      isFailedRace: failedRace !== undefined,
      isCapped: driver.isCapped,
      failure: failure && {
        message: failure.message,
        explanation: failure.details.explanation,
        job: failure.details.jobs?.[0],
      },
    };
  });
}
