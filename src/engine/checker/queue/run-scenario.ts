import type { ProgramFile } from '#engine/runtime/index.ts';
import { Failure } from '../failure.ts';
import type { Chooser, Move } from '../race.ts';
import { follow } from '../search.ts';
import { buildTrace } from '../trace/build-trace.ts';
import { Recorder } from '../trace/recorder.ts';
import { takeSnapshot } from '../trace/snapshot.ts';
import type { Trace } from '../trace/trace.ts';
import { Trial, type TrialOptions } from '../trial.ts';
import { explainFailure, type Explained } from './explain-failure.ts';
import { QueueDriver, type Scenario } from './queue-driver.ts';

/** Only the end of a long scenario is recorded. */
const RECORDED_CALLS = 40;

/** Runs a scenario once on a new trial, which it closes. @throws {Failure} */
export async function runScenario(trial: Trial, scenario: Scenario, choose: Chooser): Promise<void> {
  const queue = new QueueDriver(trial, choose);
  try {
    await scenario(queue);
    await trial.checkForErrors();
  } catch (error) {
    if (!(error instanceof Failure) || !queue.ruleUnderTest) throw error;
    const { rules = [], ...details } = error.details;
    // A finished job returns because of `finish()`, whatever the scenario was testing.
    if (rules.includes('finished')) throw error;
    throw new Failure(error.message, { ...details, rules: [...rules, queue.ruleUnderTest] });
  } finally {
    await trial.close();
  }
}

interface Recording {
  readonly trace: Trace | undefined;
  /** Undefined if the run came out right. */
  readonly failure: Explained | undefined;
}

interface RecordOptions extends Pick<TrialOptions, 'onProgress'> {
  readonly order: readonly Move[];
  readonly jobs: readonly string[];
  /** How many calls the run makes. */
  readonly calls: number;
}

/** Repeats one run in detail. */
export async function recordScenario(
  file: ProgramFile,
  scenario: Scenario,
  options: RecordOptions,
): Promise<Recording> {
  const { order, jobs, calls, onProgress } = options;
  const recorder = new Recorder(jobs, Math.max(0, calls - RECORDED_CALLS));
  const trial = new Trial(file, { recorder, onProgress });
  const failure = await catchFailure(runScenario(trial, scenario, follow(order)));
  const trace = buildTrace(recorder, file.source, takeSnapshot(trial, jobs), failure);
  return { trace, failure: failure && explainFailure(failure, trace?.rows ?? [], recorder) };
}

/** Resolves with the failure, if there is one. Any other error is a fault in the checker, and is thrown. */
export async function catchFailure(run: Promise<void>): Promise<Failure | undefined> {
  try {
    await run;
    return undefined;
  } catch (error) {
    if (error instanceof Failure) return error;
    throw error;
  }
}
