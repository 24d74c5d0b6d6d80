import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildSnapshotCommand } from '../../snapshot/command.ts';
import { diagnoseText, exchange } from '../../testing/diagnose-text.ts';
import { shareText } from '../../testing/share-text.ts';

const STUCK = 'Jobs are waiting, but none is active.';
const REPLACED = 'The last set of counts shows';

const each = (write, separators = ['\n', '\n\n']) => separators.map((gap) => (queues) => queues.map(write).join(gap));
const table = (header, write) => (queues) => [header, ...queues.map(write)].join('\n');

/** The layouts in which a queue's name is plain. Each takes a list of `{ name, waiting, active }`. */
const NAMED_LAYOUTS = [
  ...each(({ name, waiting, active }) => `queue="${name}" status=ok waiting=${waiting} active=${active}`),
  ...each(({ name, waiting, active }) => `waiting=${waiting} active=${active} paused=false queue='${name}'`),
  ...each(({ name, waiting, active }) => `${name} { waiting: ${waiting}, active: ${active} }`),
  ...each(({ name, waiting, active }) => `${name} {\n  active: ${active},\n  completed: 9,\n  waiting: ${waiting}\n}`),
  ...each(({ name, waiting, active }) => JSON.stringify({ queue: name, name: 'my app', waiting, active })),
  ...each(({ name, waiting, active }) => `Queue: ${name}\nWaiting: ${waiting}\nActive: ${active}`),
  (queues) => JSON.stringify(queues),
  (queues) =>
    JSON.stringify(Object.fromEntries(queues.map(({ name, waiting, active }) => [name, { waiting, active }]))),
  table('Status: ok', ({ name, waiting, active }) => `Queue: ${name}\nWaiting: ${waiting}\nActive: ${active}`),
  table('Job type,waiting,active', ({ name, waiting, active }) => `${name},${waiting},${active}`),
  table('queue,waiting,active', ({ name, waiting, active }) => `${name},${waiting},${active}`),
  table(
    '| Queue | Waiting | Active |\n|---|---|---|',
    ({ name, waiting, active }) => `| ${name} | ${waiting} | ${active} |`,
  ),
];
const OTHER_LAYOUTS = [
  ...each(({ name, waiting, active }) => `[${name}] waiting=${waiting} active=${active} failed=0`, ['\n', ' ']),
  ...each(({ name, waiting, active }) => `${name}: ${waiting} waiting, ${active} active`, ['\n', '; ']),
  ...each(({ name, waiting, active }) => `📦 Queue: ${name}\n  Waiting: ${waiting}\n  Active: ${active}`),
  ...each(({ name, waiting, active }) => `=== ${name} ===\nWaiting: ${waiting}\nActive: ${active}`),
  ...each(({ name, waiting, active }) => `- name: ${name}\n  waiting: ${waiting}\n  active: ${active}`),
  ...each(({ name, waiting, active }) => `Stats for ${name}: ${JSON.stringify({ waiting, active })}`),
  ...each(({ waiting, active }) => `Waiting: ${waiting}\nActive: ${active}`),
  ...each(({ waiting, active }) => `${waiting} waiting\n${active} active`),
  ...each(({ waiting, active }) => `{'waiting': ${waiting}, 'active': ${active}}`),
  ...each(({ waiting, active }) => `2026-12-30T10:00:00Z INFO waiting=${waiting} active=${active}`),
  ...each(({ name, waiting, active }) => `${name}: { waiting: ${waiting}, active: ${active} }`),
  ...each(({ name, waiting, active }) => `${name}: {\n  active: ${active},\n  waiting: ${waiting}\n}`),
  ...each(({ name, waiting, active }) => `${name} counts: ${JSON.stringify({ waiting, active })}`),
  ...each(({ waiting, active }) => `Job counts: { waiting: ${waiting}, active: ${active} }`),
  (queues) => JSON.stringify(queues.map((queue) => ({ ...queue, paused: false }))),
  table('waiting,active', ({ waiting, active }) => `${waiting},${active}`),
];

const size = fc.integer({ min: 1, max: 999_999 });
const idleOrBusy = fc.oneof(
  fc.constant({ waiting: 0, active: 0 }),
  fc.record({ waiting: fc.oneof(fc.constant(0), size), active: fc.integer({ min: 1, max: 50 }) }),
);
/** A stuck queue, and lists in which it comes first, in the middle and last. */
const stuckAmongOthers = fc
  .tuple(
    fc.constantFrom('mail', 'mail-out', 'New Orders', 'Sync Users', 'réception', '通知'),
    size,
    idleOrBusy,
    idleOrBusy,
  )
  .map(([name, waiting, sms, push]) => {
    const stuck = { name, waiting, active: 0 };
    const others = [
      { name: 'sms', ...sms },
      { name: 'push', ...push },
    ];
    return { stuck, orders: [0, 1, 2].map((at) => others.toSpliced(at, 0, stuck)) };
  });

test('mentions a stuck queue in the headline, wherever it comes among idle and busy ones', async () => {
  await fc.assert(
    fc.property(stuckAmongOthers, ({ stuck, orders }) => {
      const earlier = `, but an earlier one shows ${stuck.waiting.toLocaleString('en-GB')} waiting and none active.`;
      for (const text of [...NAMED_LAYOUTS, ...OTHER_LAYOUTS].flatMap((layout) => orders.map(layout))) {
        const { headline } = diagnoseText(text);
        expect(headline.endsWith(STUCK) || headline.endsWith(earlier), `${text}\n→ ${headline}`).toBe(true);
      }
    }),
    { numRuns: 20 },
  );
});

test('names the stuck queue wherever its name is plain, in any order', async () => {
  await fc.assert(
    fc.property(stuckAmongOthers, ({ stuck, orders }) => {
      for (const text of NAMED_LAYOUTS.flatMap((layout) => orders.map(layout)))
        expect(diagnoseText(text).headline, text).toBe(`Queue \`${stuck.name}\`: ${STUCK}`);
    }),
    { numRuns: 12 },
  );
});

const llen = (key, length) => exchange(`LLEN ${key}`, length);

const STUCK_AT_5000 = ', but an earlier one shows 5,000 waiting and none active.';

test.each([
  ['{"queue":"mail","waiting":5000,"active":0}\n{"total":10,"idle":10,"waiting":0}', `no jobs${STUCK_AT_5000}`],
  [`${llen('bull:mail:wait', 5000)}\n{"waiting":0,"active":0}`, 'no jobs.'],
  [`{"waiting":5000,"active":0}\n${llen('bull:sms:wait', 0)}`, `no jobs${STUCK_AT_5000}`],
  ['Checked,Waiting,Active\n10.00 am,5000,0\n10.05 am,0,2', `2 active jobs${STUCK_AT_5000}`],
  ['before { waiting: 5000, active: 0 }\nafter { waiting: 0, active: 2 }', `2 active jobs${STUCK_AT_5000}`],
  ['[{"name":"mail","waiting":5000,"paused":false},{"name":"sms","waiting":0,"paused":false}]', 'no jobs.'],
])('says which count was replaced in %j, and in a redacted copy', async (text, answer) => {
  for (const { subjects } of [diagnoseText(text), diagnoseText(await shareText(text, 'paste', true))]) {
    expect(subjects[0].diagnoses[0]).toMatchObject({
      title: `${REPLACED} ${answer}`,
      evidence: [expect.stringContaining('waiting jobs changes from 5,000 to 0')],
      fix: 'If these are different queues, paste one at a time.',
    });
  }
});

test('keeps the alarm of a growing backlog, and adds the note', () => {
  const [{ diagnoses }] = diagnoseText('waiting=10 active=0\nwaiting=5000 active=0').subjects;
  expect(diagnoses.slice(0, 2).map(({ title }) => title)).toEqual([STUCK, `${REPLACED} 5,000 waiting jobs.`]);
});

const STUCK_AT_812 = ', but an earlier one shows 812 waiting and none active.';

test.each([
  ['{"queue":"a","waiting":40,"active":2}\n{"queue":"a","waiting":30,"active":2}', '2 active and 30 waiting jobs.'],
  [`{"waiting":0,"active":0,"delayed":9,"failed":3}\n${exchange('ZCARD bull:a:failed', 0)}`, '9 delayed jobs.'],
  ['waiting=0 active=0\nwaiting=3 active=1\nwaiting=0 active=1', '1 active job.'],
  ['waiting=5 active=0\nwaiting=812 active=0\nwaiting=9 active=0\nwaiting=0 active=0', `no jobs${STUCK_AT_812}`],
  ['waiting=900 active=2\nwaiting=812 active=0\nwaiting=0 active=0', `no jobs${STUCK_AT_812}`],
  ['waiting=12 prioritized=800 active=0\nwaiting=0 prioritized=0 active=1', `1 active job${STUCK_AT_812}`],
  [
    'Before: { waiting: 812, active: 0, completed: 0 }\nAfter: { waiting: 0, active: 0, completed: 40 }',
    `40 completed jobs${STUCK_AT_812}`,
  ],
  [
    `{"queue":"Bulk Email","waiting":812,"active":0}\n${llen('bull:email:wait', 3)}${llen('bull:email:active', 2)}`,
    `2 active and 3 waiting jobs${STUCK_AT_812}`,
  ],
  [
    `{"waiting":812,"active":0}\n${llen('bull:a:active', 2)}${llen('bull:a:wait', 3)}`,
    `2 active and 3 waiting jobs${STUCK_AT_812}`,
  ],
  [`${llen('bull:a:wait', 812)}${llen('bull:a:active', 0)}\n{"waiting":0,"active":2}`, `2 active jobs${STUCK_AT_812}`],
])('gives the last counts in %j, and the largest stuck backlog before them', async (text, answer) => {
  for (const pasted of [text, await shareText(text, 'paste', false)])
    expect(diagnoseText(pasted).headline).toBe(`${REPLACED} ${answer}`);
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
  ['waiting=4 active=1\nwaiting=0 active=0\nwaiting=5000 active=n/a', 'Some counts could not be read'],
])('does not lead with an idle queue while counts in %j are unchecked', (text, headline) => {
  expect(diagnoseText(text).headline).toContain(headline);
});

test.each([
  ['idle', '{ waiting: 0, active: 0 }'],
  ['busy', '{ waiting: 9000, active: 2 }'],
])('finds a stuck queue wherever it comes among more %s queues than it diagnoses', (_, counts) => {
  const others = Array.from({ length: 44 }, (_other, at) => `q${at} ${counts}`);
  for (const at of [0, 22, 44]) {
    const text = others.toSpliced(at, 0, 'mail { waiting: 5000, active: 0 }').join('\n');
    expect(diagnoseText(text).headline, text).toBe(`Queue \`mail\`: ${STUCK}`);
  }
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
