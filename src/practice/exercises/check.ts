import type { RaceReport } from '#engine/checker/index.ts';
import {
  DEFAULT_SETTINGS,
  type ConsoleLine,
  type ProgramFile,
  type RunError,
  type RunResult,
  type RunSpec,
} from '#engine/runtime/index.ts';
import type { Exercise, Finding } from './exercise.ts';

export const SEEDS: readonly number[] = [1, 2, 3];
const REPORT_PREFIX = 'report ';

export interface Verdict {
  readonly passed: boolean;
  /** About the run in `spec`. */
  readonly findings: readonly Finding[];
  /** What the search for races found, if there was one and it adds anything. */
  readonly race?: Finding;
  readonly spec: RunSpec;
  /** Without the harness's report line. */
  readonly result: RunResult;
}

type Runner = (spec: RunSpec) => Promise<RunResult>;
type Searcher = (file: ProgramFile) => Promise<RaceReport>;

/**
 * Returns the verdict of the first seed that fails, or of the last if all pass. Rejects if `run` or `search` does.
 * @param search required if the exercise has a race search
 */
export async function checkExercise(
  exercise: Exercise,
  source: string,
  run: Runner,
  seeds = SEEDS,
  search?: Searcher,
): Promise<Verdict> {
  if (!exercise.hasRaceSearch) return checkRuns(exercise, source, run, seeds);
  if (!search) throw new Error(`“${exercise.title}” cannot be checked without searchPollers().`);
  const verdict = await checkRuns(exercise, source, run, seeds);
  if (verdict.result.errors.length > 0) return verdict;
  const race = judgeRace(await search({ ...exercise.starter, source }));
  return race.passed && !verdict.passed ? verdict : { ...verdict, passed: race.passed, race };
}

async function checkRuns(exercise: Exercise, source: string, run: Runner, seeds: readonly number[]): Promise<Verdict> {
  const { harness, starter, replicas = [starter.name] } = exercise;
  const seed = seeds[0]!;
  const files = [harness, ...replicas.map((name) => ({ ...starter, name, source }))];
  const spec = { ...DEFAULT_SETTINGS, ...exercise.settings(seed), files, seed };
  const result = await run(spec);
  const report = result.lines.findLast(
    ({ process, text }) => process === harness.name && text.startsWith(REPORT_PREFIX),
  );
  const findings = judgeRun(exercise, result, report);
  const passed = findings.every((finding) => finding.passed);
  if (passed && seeds.length > 1) return checkRuns(exercise, source, run, seeds.slice(1));
  return { passed, findings, spec, result: { ...result, lines: result.lines.filter((line) => line !== report) } };
}

function judgeRun(exercise: Exercise, { errors: [error] }: RunResult, report: ConsoleLine | undefined): Finding[] {
  if (error) return [{ passed: false, text: `The run hit an error${locateError(exercise, error)}. ${error.message}` }];
  if (!report)
    return [{ passed: false, text: `The run ended before \`${exercise.harness.name}\` finished measuring.` }];
  return exercise.judge(JSON.parse(report.text.slice(REPORT_PREFIX.length)));
}

function locateError({ harness }: Exercise, { process, line }: RunError): string {
  if (line === undefined) return '';
  return ` on line ${line} of ${process === harness.name ? `\`${harness.name}\`` : 'your code'}`;
}

function judgeRace({ orders, failure }: RaceReport): Finding {
  if (failure) return { passed: false, ...failure };
  const text = `Every charge was right in the ${orders.toLocaleString('en')} orders that we tried.`;
  return { passed: true, text: `${text} The search is incomplete, because pollers never stop.` };
}
