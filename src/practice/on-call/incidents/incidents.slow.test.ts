import { describe, expect, test } from 'vitest';
import { EXERCISES } from '#practice/exercises/catalogue.ts';
import { checkExercise } from '#practice/exercises/check.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { run } from '#engine/runtime/run.ts';
import { toExercise } from '../incident.ts';
import { ATTEMPTS } from '../testing/attempts.ts';
import { INCIDENT_DETAILS } from './catalogue.ts';
import { INCIDENTS } from './index.ts';

/** How each kind of failure is described, and words from the rule that it must quote. */
const QUOTES: readonly (readonly [failure: RegExp, rule: string])[] = [
  [/should have closed/, 'its closing time'],
  [/closed \d+ times/, 'close only once'],
  [/was waiting|was next/, 'most urgent parcel'],
  [/packed before the release/, 'must be held'],
  [/didn’t start one/, 'as soon as they are released'],
  [/not been packed|packed more than once/, 'packed once'],
  [/got a second card/, 'second card'],
  [/did not get a card/, 'within a minute'],
  [/still mentioned/, 'mention an old order'],
  [/menu was sent again/, 'Today’s menu'],
  [/what went out/, 'once a day'],
  [/what is scheduled|menu will stop/, 'all year round'],
  [/^Order .* overpaid/, 'paid twice'],
  [/^Order .* (?:nothing|underpaid)/, 'paid in full'],
  [/^Order/, 'refund'],
  [/^Before 15:00/, 'at most one batch'],
  [/reminders/, 'every hour'],
  [/was cancelled|left behind/, 'a cancelled campaign'],
  [/was not cancelled/, 'isn’t cancelled'],
];

test('every listed incident has a program, and no exercise shares its name', () => {
  const names = INCIDENTS.map(({ name }) => name);
  expect([...INCIDENT_DETAILS.keys()].toSorted()).toEqual(names.toSorted());
  expect(names.filter((name) => EXERCISES.has(name))).toEqual([]);
});

describe.each([...INCIDENT_DETAILS])('%s', { timeout: 60_000 }, (name, incident) => {
  const { cause, wrongCauses } = incident;
  const exercise = toExercise(incident);
  const { symptom, wrong, sound } = ATTEMPTS[name]!;
  const starter = exercise.starter.source;

  /** Returns the text of every failure, after checking that each quotes the right rule from the incident's list. */
  async function failures(source: string): Promise<string> {
    const { findings, result } = await checkExercise(exercise, source, (spec) => run(spec));
    const failed = findings.filter(({ passed }) => !passed);
    for (const { text, rules } of result.errors.length > 0 ? [] : failed) {
      const [, words] = QUOTES.find(([failure]) => failure.test(text)) ?? [];
      expect(rules, text).toEqual([expect.stringContaining(words!)]);
      expect(incident.rules).toContain(rules![0]);
    }
    return failed.map(({ text }) => text).join(' ');
  }

  test('the cause does not stand out by its length', () => {
    for (const { text } of wrongCauses) expect(Math.abs(text.length - cause.length)).toBeLessThan(12);
  });

  test('the starter shows the symptom', async () => {
    expect(await failures(starter)).toMatch(symptom);
  });

  test('accepts the solution', async () => {
    expect(await failures(exercise.solution)).toBe('');
  });

  test.each(Object.entries(sound))('accepts %s', async (_, edits) => {
    expect(await failures(patch(starter, ...edits))).toBe('');
  });

  test.each(Object.entries(wrong))('rejects %s', async (_, [feedback, ...edits]) => {
    expect(await failures(patch(starter, ...edits))).toMatch(feedback);
  });

  test('rejects an empty program', async () => {
    expect(await failures('')).toMatch(/12:00|never|nothing|not been|20:59|did not get/);
  });
});
