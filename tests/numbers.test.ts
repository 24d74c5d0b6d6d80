/** The calculator, the inspector and “Check your own” read a number whole, or else say that they couldn't. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { OPENING, readField } from '#course/lesson/sizing/fields.ts';
import { Inspection } from '#engine/diagnosis/index.ts';
import { shareText } from '#engine/diagnosis/testing/share-text.ts';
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

test('all three tools read a whole number in each ordinary style', async () => {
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
  await fc.assert(property, { numRuns: 7, examples: [[12_400], [2000], [124_000]], endOnFailure: true });
});

test('no tool reads a part of a number, and the inspector quotes what it could not read', async () => {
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
  await fc.assert(property, { numRuns: 3, endOnFailure: true });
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

/** Each has 12,400 jobs waiting, none active, and the value of `paused` at `#`. */
const HEALTH_CHECKS = [
  '{"waiting":12400,"active":0,"completed":5400,"failed":41,"delayed":320,"paused":#}',
  '{"name":"mail","timestamp":1767100000000,"delay":0,"waiting":12400,"active":0,"paused":#}',
  '{"status":"ok","paused":#,"counts":{"waiting":12400,"active":0,"paused":0}}',
  "{'waiting': 12400, 'active': 0, 'is_paused': #}",
  '{"paused":false,"mail":{"waiting":12400,"active":0,"paused":#}}',
  'queue,waiting,active,paused\nmail,12400,0,#',
  'Paused: #\nWaiting: 12,400\nActive: 0',
  '12400 waiting\n0 active\npaused: #',
  'status: ok\nhost: a\nregion: eu\nwaiting: 12400\nactive: 0\npaused: #\nredis: connected',
  '2026-12-30T10:00:00Z INFO mail waiting=12400 active=0 paused=#',
];

const firstFinding = ({ subjects }) => subjects[0].diagnoses[0].id;

test.each(HEALTH_CHECKS)(
  'the inspector reads the counts and the paused flag in %j, and in a redacted copy',
  async (layout) => {
    for (const flag of ['false', 'False', 'true', 'True']) {
      const copy = await shareText(layout.replace('#', flag), 'paste', true);
      for (const result of [inspect(layout, flag), inspect('#', copy)]) {
        expect(result.problems, flag).toEqual([]);
        expect(JSON.stringify(result.subjects), flag).toContain('12,400 waiting');
        expect(firstFinding(result), flag).toBe(/^t/i.test(flag) ? 'paused' : 'no-worker');
      }
    }
  },
);

test.each(['{"status":"ok","waiting":#}', 'status: ok\nqueue: mail\nwaiting: #'])(
  'the inspector reads the only count in %j',
  (layout) => {
    expect(JSON.stringify(inspect(layout, '12400').subjects)).toContain('12,400 waiting');
  },
);

test('the inspector reads a table of two counts, whose row looks like one decimal number', () => {
  expect(firstFinding(inspect('waiting,active\n#,0', '1200'))).toBe('no-worker');
});

test.each([
  ['{ active: 0, waiting: 12400, completed: "#", paused: 0 }', 'n/a'],
  ['{"waiting":12400,"active":0,"completed":"#"}', '2026-12-30T10:00:00Z'],
  ['{"waiting":12400,"active":0,"failed":null,"delayed":[],"paused":"#"}', 'unknown'],
  ['waiting: 12400, active: 0, failed: #', 'n/a'],
  ['waiting: 12400, active: 0, failed: #', '１２'],
])('the inspector keeps the counts in %j, and quotes %s', (layout, text) => {
  const result = inspect(layout, text);
  expect(firstFinding(result)).toBe('no-worker');
  expect(result.problems).toMatchObject([{ message: expect.stringContaining(text) }]);
});

test.each([
  ['Waiting: #\nActive: 0\nFailed: 0', '5000  <-- keeps growing'],
  ['{"waiting":"#","active":0,"completed":5400}', 'n/a'],
  ['{"waiting":5000,"active":"#"}', 'n/a'],
  ['waiting=# active=0 failed=0', 'NaN'],
])('the inspector skips the counts in %j, and says that it could not read %s', (layout, text) => {
  const { subjects, problems } = inspect(layout, text);
  expect(subjects).toEqual([]);
  expect(problems).toMatchObject([{ message: expect.stringMatching(`^The counts were skipped.*${text}`) }]);
});

test.each([
  ['[mail] waiting=# active=0 worker.paused=true', 'no-worker'],
  ['waiting=# active=0 queue.paused=true', 'paused'],
  ['meta.paused=true counts.waiting=# counts.active=0', 'paused'],
  ['{"opts":{"prefix":"bull"},"timestamp":1798650000000,"waiting":#,"active":0}', 'no-worker'],
  ['mail.waiting=# mail.active=0 mail.paused=true', 'paused'],
  ['queue=mail workers=2 waiting=# paused=false', 'counts'],
  ['workers: 2 waiting: # paused: false', 'counts'],
])('the inspector gives each value in %j to its own field', (layout, id) => {
  const result = inspect(layout, '120');
  expect(firstFinding(result)).toBe(id);
  expect(JSON.stringify(result.subjects)).toContain('The queue has 120 waiting jobs.');
});

test.each([
  'id: 7\nname: import\ntimestamp: 1798650000000\ndelay: #\nprogress:\n  completed: 40\n  failed: 2',
  'id: 7\nname: import\ntimestamp: 1798650000000\ndelay: #\nprogress:\n  waiting: 40\n  active: 2',
  '> HGETALL bull:mail:7\n1) "timestamp"\n2) "1798650000000"\n3) "delay"\n4) "#"\n5) "progress"\n6) "{\\"completed\\":40,\\"failed\\":2}"',
])('the inspector reads %j as a job, although its progress has counts', (layout) => {
  expect(firstFinding(inspect(layout, '1798660000000'))).toBe('timestamp-as-delay');
});

test.each(['{"jobId":"7","progress":{"completed":#,"failed":2}}', 'job 7 progress: completed=# failed=2'])(
  'the inspector does not take the progress in %j for a queue’s counts',
  (layout) => {
    expect(inspect(layout, '40').subjects).toEqual([]);
  },
);
