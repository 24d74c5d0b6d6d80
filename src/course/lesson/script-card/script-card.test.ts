import { globSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Both } from '#engine/queue/testing/both.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { expectSameReplies } from '../testing/same-replies.ts';
import { SCRIPT_CARDS } from './catalogue.ts';
import { job, parseMarkup, value } from './markup.ts';
import { traceCard } from './trace-card.ts';

let real, both;
beforeAll(async () => void ([real, both] = await Promise.all([RealRedis.start(), Both.start()])));
afterAll(() => Promise.all([real.stop(), both.stop()]));

const plain = (sentence) =>
  parseMarkup(sentence)
    .map(({ text }) => text)
    .join('');

describe.each([...SCRIPT_CARDS])('%s', (name, card) => {
  test('says what happened to the lesson’s jobs, in at most ten statements and four notes', async () => {
    const statements = (await traceCard(card)).excerpts.flatMap((excerpt) => excerpt.statements);
    const notes = statements.flatMap(({ note }) => (note ? [plain(note)] : []));
    expect(statements.length).toBeLessThanOrEqual(10);
    expect(notes.length).toBeLessThanOrEqual(4);
    // The notes' words are only true for these values, so read them again if an upgrade changes the snapshot.
    expect(notes).toMatchSnapshot();
  });

  test('gets the same reply to each command from real Redis', async () => {
    const { before, trace } = (await traceCard(card)).run;
    // The id of a stream's entry depends on the server's clock, and a large hash has no fixed order.
    const commands = [...before, ...trace.commands.map(({ words }) => words)].filter(
      ([verb]) => !['XADD', 'HGETALL'].includes(verb),
    );
    await expectSameReplies(real, commands);
  });

  test('sends the same scripts and leaves the same keys as BullMQ on real Redis', async () => {
    const steps = [];
    const queue = new Proxy(
      {},
      {
        get:
          (_, method) =>
          (...args) =>
            steps.push(() => both.must(method, ...args)),
      },
    );
    const setup = { queue, pass: (ms) => steps.push(() => both.advance(ms)) };
    card.setUp(setup);
    card.run(setup);
    await both.reset();
    for (const step of steps) await step();
    expect(both.scripts).toEqual([card.scripts[0]]);
    await both.expectSameKeys();
  });

  test('is shown in exactly one lesson', () => {
    const tag = new RegExp(String.raw`<ScriptCard\s[^>]*name="${name}"`);
    expect(globSync('content/**/*.mdx').filter((file) => tag.test(readFileSync(file, 'utf8')))).toHaveLength(1);
  });
});

test.each([
  ['is missing', 'getPriorityScore', { at: '"DECR"' }, 'getPriorityScore has “"DECR"” on 0 lines'],
  ['is ambiguous', 'getPriorityScore', { at: 'prioCounter' }, 'getPriorityScore has “prioCounter” on 2 lines'],
  ['has a note but never ran', undefined, { at: 'return -5', note: () => '' }, 'that line never ran'],
  [
    'reads an unknown variable',
    'getPriorityScore',
    { at: '"INCR"', note: ({ local }) => local('prio') },
    'called “prio”',
  ],
])('fails the build if a line %s', async (_, inside, line, message) => {
  const card = { ...SCRIPT_CARDS.get('arrival-number'), excerpts: [{ function: inside, lines: [line] }] };
  await expect(traceCard(card)).rejects.toThrow(message);
});

test('labels a card with the call that it runs', async () => {
  const { call } = await traceCard({
    ...SCRIPT_CARDS.get('arrival-number'),
    run: ({ queue }) => queue.add('mid', {}, { jobId: 'mid', priority: 7 }),
  });
  expect(call).toBe("queue.add(name, data, { jobId: 'mid', priority: 7 })");
});

test('marks the line of a branch that was not taken, and nothing else', async () => {
  const [{ statements }] = (await traceCard(SCRIPT_CARDS.get('promote-by-name'))).excerpts;
  expect(statements.filter(({ isSkipped }) => isSkipped)).toMatchObject([{ code: expect.stringContaining('LPUSH') }]);
});

test('reads code, links, values and jobs from a sentence, and leaves a key’s braces alone', () => {
  const parts = parseMarkup(`\`emq:{queue}:pc\`[a bug](/bug/)${value('arrival', 3)}${job('mid', 'ready')}`);
  expect(parts.filter(({ text }) => text)).toEqual([
    { kind: 'code', text: 'emq:{queue}:pc' },
    { kind: 'link', text: 'a bug', path: '/bug/' },
    { kind: 'arrival', text: '3' },
    { kind: 'job', text: 'mid', state: 'ready' },
  ]);
});
