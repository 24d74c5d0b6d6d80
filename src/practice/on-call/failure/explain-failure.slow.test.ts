import { expect, test } from 'vitest';
import { run } from '#engine/runtime/run.ts';
import { checkExercise } from '#practice/exercises/check.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { describeRestarts, toExercise } from '../incident.ts';
import { INCIDENT_DETAILS } from '../incidents/catalogue.ts';
import { ATTEMPTS } from '../testing/attempts.ts';
import { explainFailure } from './explain-failure.ts';

test.each([
  ['gift-cards', 'setting a flag before adding the job', 'redis.set(', undefined],
  ['auction', 'removing the job and adding it again', 'job.remove()', 'lot-19'],
  ['refunds', 'a key that expires during an outage', 'redis.rpush(', '7745'],
  ['express-parcels', 'pausing the queue, which a crash leaves with parcels in wait', 'queue.pause()', 'P-123'],
  ['reminders', 'ids that change when a request is resent', "queue.add('offer'", 'braces-kids'],
  ['lunch-menu', 'a start date that skips a day after a restart', 'upsertJobScheduler', `${Date.UTC(2025, 3, 1, 11)}`],
])('%s: finds the killed line and the job for %s', { timeout: 60_000 }, async (name, attempt, code, job) => {
  const incident = INCIDENT_DETAILS.get(name)!;
  const [, ...edits] = ATTEMPTS[name]!.wrong[attempt]!;
  const source = patch(incident.exercise.starter.source, ...edits);
  const line = source.split('\n').findIndex((text) => text.includes(code)) + 1;

  const verdict = await checkExercise(toExercise(incident), source, (spec) => run(spec));
  const { findings, focus } = explainFailure(incident, verdict);
  const { text, steps, rules } = findings.find(({ passed }) => !passed)!;
  const [first] = focus!.jobs;
  expect(steps!.join(' ')).toContain(`killed after line ${line}.`);
  expect(rules).toContain(describeRestarts(incident));
  expect(first ? first.id + first.data : text).toContain(job ?? 'No job was added for `order-506`.');
  expect(focus!.period[1] - focus!.period[0]).toBeLessThan(incident.duration / 3);
});
