import { code } from '#lib/words.ts';
import { runExclusively } from '#engine/runtime/execution.ts';
import { LIMITS, type ProgramFile } from '#engine/runtime/index.ts';
import { Failure } from '../failure.ts';
import { follow, search } from '../search.ts';
import type { Trace } from '../trace/trace.ts';
import { Trial } from '../trial.ts';
import { findScenario, STEP_CHECKS, type Check } from './checks.ts';
import { WORKER_A, type Scenario } from './queue-driver.ts';
import type { CheckRequest, CheckResult, Replay, Report, ReportedFailure } from './report.ts';
import { catchFailure, recordScenario, runScenario } from './run-scenario.ts';
import { nameOfStep } from './steps.ts';

type OnProgress = (() => void) | undefined;
type StepFailure = Omit<ReportedFailure, 'step'>;

/* oxlint-disable no-await-in-loop -- trials must not overlap */

/**
 * Checks a reader's queue and stops at the first failure. This evaluates their code and is not a sandbox.
 * Rejects if the file is over the lab's length limit. The code's own errors are part of the report.
 * @param onProgress called now and then with the step that is being checked
 */
export function checkQueue(request: CheckRequest, onProgress?: (step: number) => void): Promise<Report> {
  const { file, lastStep, replay } = request;
  return runExclusively(async () => {
    if (file.source.length > LIMITS.sourceLength)
      throw new Error(`Your file is over the limit of ${LIMITS.sourceLength.toLocaleString('en')} characters.`);
    const checks: CheckResult[] = [];
    let stepsPassed = 0;
    let failure: ReportedFailure | undefined;
    while (stepsPassed < lastStep && !failure) {
      const step = stepsPassed + 1;
      const found = await checkStep(file, step, checks, () => onProgress?.(step));
      if (found) failure = { ...found, step };
      else stepsPassed = step;
    }
    const isFixed = !failure && checks.some(({ title }) => title === replay?.check);
    const fixed = isFixed ? await replayFailure(file, replay!, () => onProgress?.(stepsPassed)) : undefined;
    return { stepsPassed, checks, failure, fixed };
  });
}

/** Adds the results of the step's checks to `results`. */
async function checkStep(
  file: ProgramFile,
  step: number,
  results: CheckResult[],
  onProgress: OnProgress,
): Promise<StepFailure | undefined> {
  const { exports, checks } = STEP_CHECKS[nameOfStep(step)];
  const unusable = await catchFailure(runScenario(new Trial(file), requireExports(exports), follow([])));
  if (unusable) {
    const { explanation, line } = unusable.details;
    return { message: unusable.message, explanation, mark: line ? { line, text: 'Stopped here' } : undefined };
  }
  for (const check of checks) {
    const scenarios: CheckResult['scenarios'] = [];
    const failure = await runCheck(file, check, scenarios, onProgress);
    results.push({ step, part: check.part, title: check.title, passed: !failure, scenarios });
    if (failure) return failure;
  }
  return undefined;
}

function requireExports(names: readonly string[]): Scenario {
  return async ({ trial }) => {
    const actor = await trial.start(WORKER_A);
    const missing = names.find((name) => !actor.hasExport(name));
    if (!missing) return;
    throw new Failure(`Your file does not export ${code(`${missing}()`)}.`, {
      explanation: `Declare it with ${code(`export async function ${missing}(…)`)}.`,
    });
  };
}

/** Adds the scenarios that pass to `passed`. */
async function runCheck(
  file: ProgramFile,
  check: Check,
  passed: CheckResult['scenarios'],
  onProgress: OnProgress,
): Promise<StepFailure | undefined> {
  for (const [title, scenario] of Object.entries(check.scenarios)) {
    let trial!: Trial;
    let isRace = false;
    let isRandom = false;
    const { failed, orders, runs, isComplete } = await search(async (choose) => {
      onProgress?.();
      trial = new Trial(file, { onProgress });
      try {
        await runScenario(trial, scenario, (...choice) => ((isRace = true), choose(...choice)));
      } finally {
        isRandom ||= trial.randomness.isUsed;
      }
    });
    if (!failed) {
      passed.push({ title, orders: isRace ? orders : undefined, runs, isComplete: isComplete && !isRandom });
      continue;
    }
    const { error, order } = failed;
    if (!(error instanceof Failure)) throw error;
    const { jobs = [], explanation, rules = [] } = error.details;
    const { trace, failure } = await recordScenario(file, scenario, {
      order,
      jobs,
      calls: trial.counts.calls,
      onProgress,
    });
    // Code that keeps state in a built-in object may not fail in the same way twice.
    if (!failure) return { message: error.message, explanation, rules: [...rules] };
    const replay = { check: check.title, scenario: title, order: [...order], jobs: [...jobs] };
    return { ...failure, rules: [...rules], trace, replay };
  }
  return undefined;
}

async function replayFailure(file: ProgramFile, replay: Replay, onProgress: OnProgress): Promise<Trace | undefined> {
  const scenario = findScenario(replay);
  if (!scenario) return undefined;
  const trial = new Trial(file, { onProgress });
  if (await catchFailure(runScenario(trial, scenario, follow(replay.order)))) return undefined;
  const { trace, failure } = await recordScenario(file, scenario, { ...replay, calls: trial.counts.calls, onProgress });
  return failure ? undefined : trace;
}
