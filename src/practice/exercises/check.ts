import { suggestCommand, type RaceReport } from '#engine/checker/index.ts';
import {
  DEFAULT_SETTINGS,
  type ConsoleLine,
  type ProgramFile,
  type RunError,
  type RunResult,
  type RunSpec,
} from '#engine/runtime/index.ts';
import type { Exercise, Finding, Trial } from './exercise.ts';

const REPORT_PREFIX = 'report ';

export interface Verdict {
  readonly passed: boolean;
  /** The index of the last trial that ran, which the other fields describe. */
  readonly trial: number;
  readonly findings: readonly Finding[];
  /** What the search for races found, if there was one and it adds anything. */
  readonly race?: Finding;
  readonly spec: RunSpec;
  /** Without the harness's report line. */
  readonly result: RunResult;
}

type Runner = (spec: RunSpec, trial: number) => Promise<RunResult>;
type Searcher = (file: ProgramFile) => Promise<RaceReport>;

/**
 * Returns the verdict of the first trial that fails, or of the last if all pass. Rejects if `run` or `search` does.
 * @param search required if the exercise has a race search
 */
export async function checkExercise(
  exercise: Exercise,
  source: string,
  run: Runner,
  search?: Searcher,
): Promise<Verdict> {
  if (!exercise.hasRaceSearch) return runTrials(exercise, source, run);
  if (!search) throw new Error(`“${exercise.title}” cannot be checked without searchPollers().`);
  const verdict = await runTrials(exercise, source, run);
  if (verdict.result.errors.length > 0) return verdict;
  const race = judgeRace(await search({ ...exercise.starter, source }));
  return race.passed && !verdict.passed ? verdict : { ...verdict, passed: race.passed, race };
}

export function buildSpec(
  { harness, starter, replicas = [starter.name] }: Exercise,
  trial: Trial,
  source: string,
): RunSpec {
  const files = [harness, ...(trial.files ?? []), ...replicas.map((name) => ({ ...starter, name, source }))];
  return { ...DEFAULT_SETTINGS, ...trial, files };
}

async function runTrials(exercise: Exercise, source: string, run: Runner, trial = 0): Promise<Verdict> {
  const spec = buildSpec(exercise, exercise.trials[trial]!, source);
  const result = await run(spec, trial);
  const report = result.lines.findLast(
    ({ process, text }) => process === exercise.harness.name && text.startsWith(REPORT_PREFIX),
  );
  const findings = addSuggestion(judgeRun(exercise, result, report), result, source);
  const passed = findings.every((finding) => finding.passed);
  if (passed && trial + 1 < exercise.trials.length) return runTrials(exercise, source, run, trial + 1);
  return {
    passed,
    trial,
    findings,
    spec: { ...spec, faults: [...spec.faults, ...(result.injectedFaults ?? [])] },
    result: { ...result, lines: result.lines.filter((line) => line !== report) },
  };
}

function judgeRun(exercise: Exercise, { errors: [error] }: RunResult, report: ConsoleLine | undefined): Finding[] {
  if (error) return [{ passed: false, text: `The run hit an error${locateError(exercise, error)}. ${error.message}` }];
  if (!report)
    return [{ passed: false, text: `The run ended before \`${exercise.harness.name}\` finished measuring.` }];
  return exercise.judge(JSON.parse(report.text.slice(REPORT_PREFIX.length)));
}

/** Adds a “Did you mean …?” to the first failure. A misspelt command can fail a job without ending the run. */
function addSuggestion(findings: Finding[], { errors: [error], record }: RunResult, source: string): Finding[] {
  const failed = findings.find(({ passed }) => !passed);
  if (!failed) return findings;
  const messages = error
    ? [error.message]
    : record.jobs.flatMap(({ spans }) => spans.flatMap((span) => span.error ?? []));
  const message = messages.find((each) => suggestCommand(each, source));
  if (!message) return findings;
  const lead = error ? failed.text.trimEnd().replace(/\.?$/, '.') : `${failed.text} A job failed with \`${message}\`.`;
  const text = `${lead} ${suggestCommand(message, source)}`;
  return findings.map((finding) => (finding === failed ? { ...failed, text } : finding));
}

function locateError({ starter, replicas = [starter.name] }: Exercise, { process = '', line }: RunError): string {
  if (line === undefined) return '';
  return ` on line ${line} of ${replicas.includes(process) ? 'your code' : `\`${process}\``}`;
}

function judgeRace({ orders, failure }: RaceReport): Finding {
  if (failure) return { passed: false, ...failure };
  const text = `Every charge was right in the ${orders.toLocaleString('en')} orders that we tried.`;
  return { passed: true, text: `${text} The search is incomplete, because pollers never stop.` };
}
