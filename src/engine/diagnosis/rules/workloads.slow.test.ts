import { beforeAll, describe, expect, test } from 'vitest';
import type { Diagnosis } from '../diagnosis.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { generateWorkloads, KINDS, runWorkload, type Observation, type Workload } from '../testing/workloads/index.ts';

const SEED = Number(process.env.WORKLOAD_SEED ?? process.env.SEED ?? 1);
/** Workloads of each kind. Use more when you change a threshold. */
const ROUNDS = Number(process.env.WORKLOAD_ROUNDS ?? 3);
const COUNT = ROUNDS * KINDS.length;

interface Case extends Observation {
  readonly workload: Workload;
  readonly diagnoses: readonly Diagnosis[];
}

const isCalledHealthy = ({ diagnoses }: Case): boolean => diagnoses[0]?.severity === 'healthy';
const hasProblem = ({ diagnoses }: Case): boolean => diagnoses.some(({ severity }) => severity === 'problem');

function describeCase({ workload: { name, seed, parameters, scenario }, age, diagnoses }: Case): string {
  const titles = diagnoses.map(({ severity, title }) => `${severity}: ${title}`).join(' | ');
  return `${name} (seed ${seed}) after ${age / 1000} s → ${titles} ${JSON.stringify({ ...parameters, scenario })}`;
}

describe(`${COUNT} workloads generated from seed ${SEED}`, () => {
  const cases: Case[] = [];

  beforeAll(async () => {
    for (const workload of generateWorkloads(SEED, COUNT)) {
      for (const observation of await runWorkload(workload)) {
        cases.push({ ...observation, workload, diagnoses: diagnoseText(observation.snapshot).subjects[0]!.diagnoses });
      }
    }
  }, 600_000);

  test('no faulty queue is called healthy once the fault has had an effect', () => {
    const faulty = cases.filter(({ truth }) => truth === 'faulty');
    expect(faulty.filter(isCalledHealthy).map(describeCase)).toEqual([]);
  });

  test('no healthy queue gets a problem', () => {
    const healthy = cases.filter(({ truth }) => truth === 'steady' || truth === 'unsteady');
    expect(healthy.filter(hasProblem).map(describeCase)).toEqual([]);
  });

  test('healthy queues with steady traffic are called healthy', () => {
    const steady = cases.filter(({ truth }) => truth === 'steady');
    expect(steady.filter((each) => !isCalledHealthy(each)).map(describeCase)).toEqual([]);
  });

  test.for(KINDS)('at least a third of the workloads reach the state to be judged: $name', ({ name, group }) => {
    const judged = cases.filter(({ workload, truth }) => workload.name === name && truth === group);
    expect(new Set(judged.map(({ workload }) => workload)).size).toBeGreaterThanOrEqual(ROUNDS / 3);
  });

  test.for(['steady', 'faulty'])('%s queues are judged at ages from under a minute to over a day', (group) => {
    const ages = cases.filter(({ truth }) => truth === group).map(({ age }) => age);
    expect(Math.min(...ages)).toBeLessThan(60_000);
    expect(Math.max(...ages)).toBeGreaterThan(86_400_000);
  });
});
