import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isAlarm } from '../../diagnosis.ts';
import { buildSnapshotCommand } from '../../snapshot/command.ts';
import { diagnoseText, exchange } from '../../testing/diagnose-text.ts';
import { shareText } from '../../testing/share-text.ts';

const STUCK = 'Jobs are waiting, but none is active.';
const REPLACED = 'The paste has more than one set of counts, and only the last was checked.';

const each = (write, separators = ['\n', '\n\n']) => separators.map((gap) => (queues) => queues.map(write).join(gap));
const table = (header, write) => (queues) => [header, ...queues.map(write)].join('\n');

/** The layouts in which a queue's name is plain. Each takes a list of `{ name, waiting }`. */
const NAMED_LAYOUTS = [
  ...each(({ name, waiting }) => `queue="${name}" status=ok waiting=${waiting} active=0`),
  ...each(({ name, waiting }) => `waiting=${waiting} active=0 paused=false queue='${name}'`),
  ...each(({ name, waiting }) => `${name} { waiting: ${waiting}, active: 0 }`),
  ...each(({ name, waiting }) => `${name} {\n  active: 0,\n  completed: 9,\n  waiting: ${waiting}\n}`),
  ...each(({ name, waiting }) => JSON.stringify({ queue: name, name: 'my app', waiting, active: 0 })),
  ...each(({ name, waiting }) => `Queue: ${name}\nWaiting: ${waiting}\nActive: 0`),
  (queues) => JSON.stringify(queues.map((queue) => ({ ...queue, active: 0 }))),
  (queues) => JSON.stringify(Object.fromEntries(queues.map(({ name, waiting }) => [name, { waiting, active: 0 }]))),
  table('Status: ok', ({ name, waiting }) => `Queue: ${name}\nWaiting: ${waiting}\nActive: 0`),
  table('Job type,waiting,active', ({ name, waiting }) => `${name},${waiting},0`),
  table('queue,waiting,active', ({ name, waiting }) => `${name},${waiting},0`),
  table('| Queue | Waiting | Active |\n|---|---|---|', ({ name, waiting }) => `| ${name} | ${waiting} | 0 |`),
];
const OTHER_LAYOUTS = [
  ...each(({ name, waiting }) => `[${name}] waiting=${waiting} active=0 failed=0`, ['\n', ' ']),
  ...each(({ name, waiting }) => `${name}: ${waiting} waiting, 0 active`, ['\n', '; ']),
  ...each(({ name, waiting }) => `📦 Queue: ${name}\n  Waiting: ${waiting}\n  Active: 0`),
  ...each(({ name, waiting }) => `=== ${name} ===\nWaiting: ${waiting}\nActive: 0`),
  ...each(({ name, waiting }) => `- name: ${name}\n  waiting: ${waiting}\n  active: 0`),
  ...each(({ name, waiting }) => `Stats for ${name}: ${JSON.stringify({ waiting, active: 0 })}`),
  ...each(({ waiting }) => `Waiting: ${waiting}\nActive: 0`),
  ...each(({ waiting }) => `${waiting} waiting\n0 active`),
  ...each(({ waiting }) => `{'waiting': ${waiting}, 'active': 0}`),
  ...each(({ waiting }) => `2026-12-30T10:00:00Z INFO waiting=${waiting} active=0`),
  (queues) => JSON.stringify(queues.map((queue) => ({ ...queue, paused: false }))),
  table('waiting,active', ({ waiting }) => `${waiting},0`),
];

const stuckThenIdle = fc
  .tuple(fc.constantFrom('mail', 'mail-out', 'New Orders', 'réception', '通知'), fc.integer({ min: 1, max: 999_999 }))
  .map(([name, waiting]) => [
    { name, waiting },
    { name: 'sms', waiting: 0 },
  ]);

test('never gives a calm headline to a stuck queue that is followed by an idle one', () => {
  fc.assert(
    fc.property(stuckThenIdle, (queues) => {
      for (const layout of [...NAMED_LAYOUTS, ...OTHER_LAYOUTS]) {
        const [lead] = diagnoseText(layout(queues)).subjects[0].diagnoses;
        expect(isAlarm(lead) || lead.title === REPLACED, layout(queues)).toBe(true);
      }
    }),
    { numRuns: 12 },
  );
});

test('names the stuck queue wherever its name is plain, in either order', () => {
  fc.assert(
    fc.property(stuckThenIdle, (queues) => {
      for (const text of NAMED_LAYOUTS.flatMap((layout) => [layout(queues), layout(queues.toReversed())]))
        expect(diagnoseText(text).headline, text).toBe(`Queue \`${queues[0].name}\`: ${STUCK}`);
    }),
    { numRuns: 8 },
  );
});

const llen = (key, length) => exchange(`LLEN ${key}`, length);

test.each([
  '{"queue":"mail","waiting":5000,"active":0}\n{"total":10,"idle":10,"waiting":0}',
  `${llen('bull:mail:wait', 5000)}\n{"waiting":0,"active":0}`,
  `{"waiting":5000,"active":0}\n${llen('bull:sms:wait', 0)}`,
  'Checked,Waiting,Active\n10.00 am,5000,0\n10.05 am,0,2',
  'before { waiting: 5000, active: 0 }\nafter { waiting: 0, active: 2 }',
])('says which count was replaced in %j, and in a redacted copy', async (text) => {
  for (const { subjects } of [diagnoseText(text), diagnoseText(await shareText(text, 'paste', true))]) {
    expect(subjects[0].diagnoses[0]).toMatchObject({
      title: REPLACED,
      evidence: [expect.stringContaining('waiting jobs changes from 5,000 to 0')],
      fix: 'Paste one queue at a time.',
    });
  }
});

test('keeps the alarm of a growing backlog, and adds the note', () => {
  const [{ diagnoses }] = diagnoseText('waiting=10 active=0\nwaiting=5000 active=0').subjects;
  expect(diagnoses.slice(0, 2).map(({ title }) => title)).toEqual([STUCK, REPLACED]);
});

test.each([
  llen('bull:mail:wait', 5000) + llen('bull:mail:wait', 0),
  'waiting=10 active=2\nwaiting=10 active=2',
  `{"waiting":10,"active":2}\n${llen('bull:mail:wait', 9)}`,
])('adds no note to %j', (text) => {
  expect(diagnoseText(text).subjects).toHaveLength(1);
  expect(JSON.stringify(diagnoseText(text).subjects)).not.toContain(REPLACED);
});

test.each([
  ['{"queue":"a","waiting":0,"active":0}\n{"queue":"b","waiting":7}\n{"queue":"b","waiting":0}', REPLACED],
  ['{"mail":{"waiting":5000,"active":"n/a"},"sms":{"waiting":0,"active":0}}', 'Some counts could not be read'],
])('does not lead with an idle queue while counts in %j are unchecked', (text, headline) => {
  expect(diagnoseText(text).headline).toContain(headline);
});

test('finds a stuck queue among more queues than it diagnoses', () => {
  const lines = Array.from({ length: 30 }, (_, at) => `q${at} { waiting: ${at === 29 ? 5000 : 0}, active: 0 }`);
  expect(diagnoseText(lines.join('\n')).headline).toBe(`Queue \`q29\`: ${STUCK}`);
});

test.each([
  ['queue=mail waiting=5000 active=0', 'app', 'mail'],
  ['queue=mail waiting=5000 active=0', 'bull', '{mail}'],
  ['Queue: Mail Queue\nWaiting: 5000\nActive: 0', 'bull', 'mail'],
  ['counts { waiting: 5000, active: 0 }', 'app', 'mail'],
])('gives %j to the queue in the commands, which is %s:%s', (counts, prefix, name) => {
  const { subjects, headline } = diagnoseText(`${counts}\n${llen(`${prefix}:${name}:wait`, 5000)}`);
  expect(subjects.map(({ queue }) => queue)).toEqual([{ prefix, name }]);
  expect(headline).toBe(STUCK);
});

test('quotes a name in the snapshot command, keeps it in a copy and replaces it in a redacted one', async () => {
  const text = "queue,waiting,active\nBob's $(café),5000,0\nsms,0,0";
  expect(buildSnapshotCommand(diagnoseText(text).subjects[0].queue)).toContain(
    String.raw` 'bull:Bob'\''s $(café):meta'`,
  );
  expect(diagnoseText(await shareText(text, 'paste', false)).headline).toBe(`Queue \`Bob's $(café)\`: ${STUCK}`);
  expect(diagnoseText(await shareText(text, 'paste', true)).headline).toBe(`Queue \`queue-1\`: ${STUCK}`);
});
