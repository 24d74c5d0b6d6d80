import { runExclusively } from '#engine/runtime/execution.ts';
import { findScenario } from '../queue/checks.ts';
import { catchFailure, runScenario } from '../queue/run-scenario.ts';
import { nameOfStep } from '../queue/steps.ts';
import { follow } from '../search.ts';
import { takeSnapshot } from '../trace/snapshot.ts';
import { Trial } from '../trial.ts';
import { CallLog } from './call-log.ts';
import { DemoDriver } from './demo-driver.ts';
import type { Demo, DemoRequest } from './demo.ts';
import { WORKLOADS } from './workloads.ts';

/**
 * Records a queue's calls during a step's workload, or during the case that it failed. This evaluates the reader's code
 * and is not a sandbox. The code's own errors are part of the result.
 */
export function recordDemo({ file, step, replay }: DemoRequest, onProgress?: () => void): Promise<Demo> {
  return runExclusively(async () => {
    const log = new CallLog(() => takeSnapshot(trial, replay?.jobs ?? []));
    const trial: Trial = new Trial(file, { observer: log, onProgress });
    const driver = new DemoDriver(trial);
    const failedCase = replay && findScenario(replay);
    const scenario = failedCase ?? (() => WORKLOADS[nameOfStep(step)](driver));
    const failure = await catchFailure(runScenario(trial, scenario, follow(replay?.order ?? [])));
    return {
      step,
      jobs: log.jobs,
      events: log.events,
      states: log.states,
      end: trial.now,
      isFailedCase: failedCase !== undefined,
      isCapped: driver.isCapped,
      failure: failure && {
        message: failure.message,
        explanation: failure.details.explanation,
        job: failure.details.jobs?.[0],
        overtaker: failure.details.jobs?.[1],
      },
    };
  });
}
