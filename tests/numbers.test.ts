/** The calculator, the inspector and “Check your own” read a number whole, or else say that they couldn't. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { OPENING, readField } from '#course/lesson/sizing/fields.ts';
import { Inspection } from '#engine/diagnosis/index.ts';
import { readBound, readGap } from '#practice/score/own/field-text.ts';
import { guessInput } from '#practice/score/own/inputs.ts';

const inLocale = (locale: string) => (count: number) => count.toLocaleString(locale);
const groupedBy = (separator: string) => (count: number) => count.toLocaleString('en-GB').replaceAll(',', separator);

const STYLES: readonly ((count: number) => string)[] = [
  String,
  ...['en-GB', 'en-IN', 'de-DE', 'fr-FR'].map(inLocale),
  ...[' ', '\u00A0', "'", '’', '_'].map(groupedBy),
  (count) => `${count / 1000}k`,
  (count) => `${count / 1000} K`,
  (count) => `${count / 1e6}M`,
  (count) => `${count / 1e6} million`,
  (count) => count.toExponential(),
];

/** Texts that start like a count, but aren't exactly one. */
const UNREADABLE: readonly ((count: number) => string)[] = [
  (count) => `${count}.5`,
  (count) => `${count},5`,
  (count) => `${count}+`,
  (count) => `~${count}`,
  (count) => `$${count}`,
  (count) => `${count}x`,
  (count) => `${count} lakh`,
  (count) => `${count},40,0`,
];

/** Each has the number of waiting jobs at `#`. */
const LAYOUTS = [
  'waiting: #, active: 0, delayed: 320',
  'active: 0, delayed: 320, waiting: #.',
  'queue=mail waiting=# active=0 delayed=320',
  'waiting="#" active=0 delayed=320',
  'Waiting:  # | Active: 0 | Delayed: 320',
  'waiting jobs: #, active jobs: 0',
  '# waiting, 0 active, 320 delayed',
  'Queue mail: 0 active, # jobs waiting, 320 delayed',
  '{ waiting: #, active: 0, delayed: 320 }',
  '{\n  active: 0,\n  waiting: #,\n  delayed: 320\n}',
  "{'active': 0, 'delayed': 320, 'waiting': #}",
  '{:waiting => #, :active => 0}',
  '{"waiting":"#","active":"0","delayed":"320"}',
  '{ queue: "mail", counts: { waiting: #, active: 0 } }',
  'Waiting: #\nActive: 0\nDelayed: 320',
  'Active: 0\nWaiting: # jobs\nDelayed: 320',
  'waiting jobs: #',
  'waiting jobs: #\nactive jobs: 0\ndelayed jobs: 1,320',
  'Waiting jobs #\nActive jobs 0',
  'waiting=#\nactive=0\ndelayed=320',
  'Waiting #\nActive 0\nDelayed 320',
  '# waiting\n0 active\n320 delayed',
  'Waiting\t#\nActive\t0\nDelayed\t320',
  'Waiting   #\nActive    0\nDelayed   320',
  '**Waiting:** #\n**Active:** 0',
  '- Waiting: #\n- Active: 0',
  'Waiting\n#\nActive\n0\nDelayed\n320',
  'Waiting;#\nActive;0\nDelayed;320',
  'Waiting,"#"\nActive,0\nDelayed,320',
  '| Waiting | # |\n| Active | 0 |',
  '| queue | waiting | active |\n|---|---|---|\n| mail | # | 0 |',
  'queue\twaiting\tactive\nmail\t#\t0',
  'queue  waiting  active\nmail  #  0',
  'queue,waiting,active\nmail,"#",0',
  'bull:mail:wait #\nbull:mail:active 0',
  'bull:mail:wait list #\nbull:mail:active list 0',
  'LLEN bull:mail:wait => #\nLLEN bull:mail:active => 0',
];

const counts = fc.oneof(
  fc.integer({ min: 1, max: 999 }),
  fc.integer({ min: 1000, max: 999_999 }),
  fc.integer({ min: 1, max: 9999 }).map((hundreds) => hundreds * 100),
  fc.integer({ min: 1e6, max: 1e9 }),
);

const inspect = (layout: string, text: string) =>
  new Inspection({ text: layout.replace('#', () => text), pastedAt: 0 }).result();

test('all three tools read a whole number in each ordinary style', () => {
  const property = fc.property(counts, (count) => {
    const texts = STYLES.map((style) => style(count));
    for (const text of texts) {
      expect(readField('backlog', { ...OPENING, backlog: text }), text).toEqual({ value: count });
      expect(readBound(guessInput('n'), text), text).toBe(count);
      expect(readGap(guessInput('n'), text), text).toEqual({ maxGap: count });
      // In a rate, `1.200` could be either number, so the calculator may ask.
      const question = { problem: `Do you mean ${count} or ${count / 1000}?` };
      expect([{ value: count }, question], text).toContainEqual(
        readField('jobsPerMinute', { ...OPENING, jobsPerMinute: text }),
      );
    }
    for (const layout of LAYOUTS) {
      const plain = inspect(layout, String(count));
      expect(JSON.stringify(plain.subjects), layout).toContain(`${count.toLocaleString('en-GB')} waiting`);
      for (const text of texts) expect(inspect(layout, text), layout.replace('#', text)).toEqual(plain);
    }
  });
  fc.assert(property, { numRuns: 7, examples: [[12_400], [2000], [124_000]], endOnFailure: true });
});

test('no tool reads a part of a number, and the inspector quotes what it could not read', () => {
  const property = fc.property(counts, (count) => {
    for (const text of UNREADABLE.map((style) => style(count))) {
      expect(readField('backlog', { ...OPENING, backlog: text }), text).toHaveProperty('problem');
      expect(readBound(guessInput('n'), text), text).toBeUndefined();
      for (const layout of LAYOUTS) {
        const { problems, subjects } = inspect(layout, text);
        expect(problems.map(({ message }) => message).join(), layout.replace('#', text)).toContain(text);
        expect(JSON.stringify(subjects), layout.replace('#', text)).not.toMatch(/[1-9][\d,]* waiting/);
      }
    }
  });
  fc.assert(property, { numRuns: 3, endOnFailure: true });
});

test.each([
  'Waiting (#)',
  'Waiting (#) | Active (0) | Delayed (320)',
  'waiting: (#)\nactive: (0)',
  'Jobs waiting: #\nJobs active: 0',
  'waiting_count: #\nactive_count: 0',
])('the inspector quotes the counts in %j, instead of reading them as ids or scores', (layout) => {
  for (const text of STYLES.map((style) => style(12_400))) {
    const { problems, subjects } = inspect(layout, text);
    expect(problems[0]?.message.replaceAll(/\s/g, ' '), text).toContain(text.replaceAll(/\s/g, ' '));
    expect(subjects, text).toEqual([]);
  }
});
