import { runProgram } from '../../record/testing/run-program.ts';
import type { Fault } from '../../run-spec.ts';
import { explainDuplicates, explainSpan } from '#workbench/timeline/explain.ts';
import { roughTime } from '../labels.ts';

/** Runs programs, and returns the story of the job named `x`, or else of the first job, as one line of text. */
export async function tellStory(sources: string | readonly string[], faults: readonly Fault[] = []): Promise<string> {
  const run = await runProgram([sources].flat(), faults);
  const { jobs } = run.result.record;
  const job = jobs.find(({ name }) => name === 'x') ?? jobs[0]!;
  const steps = job.spans.flatMap((_, i) => {
    const { text, parts } = explainSpan(run, job, i);
    return [text, ...parts.map((part) => `[${roughTime(part.ms)}] ${part.text}`)];
  });
  return [...steps, ...explainDuplicates(run, job).map(({ text }) => text)].join(' ');
}
