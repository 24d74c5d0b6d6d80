import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fileBefore } from '#practice/build/steps/index.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { createMessageValidator } from '#workbench/sandbox/messages.ts';
import { checkQueue } from './check-queue.ts';
import { measureCosts } from './measure-costs.ts';

const solution = (step) => fileBefore(step + 1).source;
const fixture = (name) => readFileSync(new URL(`fixtures/independent/${name}.js`, import.meta.url), 'utf8');
const REMOVE = "const removed = await redis.zrem('delayed', id);";
const TAKE = 'export async function take(redis) {';
const inTake = (code) => patch(solution(2), [TAKE, `${TAKE} ${code}`]);

async function check(source, lastStep = 2, replay) {
  const report = await checkQueue({ file: { name: 'queue.js', source }, lastStep, replay });
  // The page must accept every report.
  expect(createMessageValidator()({ type: 'report', result: report }).type).toBe('report');
  return { ...report, text: `${report.failure?.message} ${report.failure?.explanation}` };
}

describe('a race', () => {
  test('is shown as the two takes, with the line of each command', async () => {
    const { stepsPassed, failure } = await check(solution(1));
    expect(stepsPassed).toBe(1);
    expect(failure).toMatchObject({
      message: 'Both workers got `invoice`.',
      mark: { line: 8, text: 'Worker B got 0 here' },
    });
    expect(failure.trace.rows.slice(2).map(({ actor, label, reply, line }) => [actor, label, reply, line])).toEqual([
      ['Worker A', 'ZRANGEBYSCORE delayed …', '[invoice]', 6],
      ['Worker B', 'ZRANGEBYSCORE delayed …', '[invoice]', 6],
      ['Worker A', 'ZREM delayed invoice', '1', 8],
      ['Worker A', 'take()', "'invoice'", undefined],
      ['Worker B', 'ZREM delayed invoice', '0', 8],
      ['Worker B', 'take()', "'invoice'", undefined],
    ]);
  });

  test('runs again in the same order once it is fixed, and not before', async () => {
    const { replay } = (await check(solution(1))).failure;
    expect((await check(solution(1), 2, replay)).fixed).toBeUndefined();
    const { rows } = (await check(solution(2), 2, replay)).fixed;
    expect(rows.slice(2).map(({ reply }) => reply)).toEqual(['[invoice]', '[invoice]', '1', "'invoice'", '0', 'null']);
    expect(rows.some(({ isFaulty }) => isFaulty)).toBe(false);
  });

  test('is not offered as fixed while something else fails', async () => {
    const { replay } = (await check(solution(1))).failure;
    const { failure, fixed } = await check(solution(2), 3, replay);
    expect([failure.step, fixed]).toEqual([3, undefined]);
  });

  test('is found in a lock that is given up on', async () => {
    const lock =
      "for (let i = 0; i < 20 && !(await redis.set('lock', 1, 'PX', 5000, 'NX')); i++) await new Promise((r) => setTimeout(r, 50));";
    const source = patch(
      solution(1),
      [TAKE, `${TAKE} ${lock} try {`],
      ['return id;', "return id; } finally { await redis.del('lock'); }"],
    );
    expect((await check(source)).text).toContain('Both workers got');
    expect((await check(source.replace('i < 20 && ', ''))).stepsPassed).toBe(2);
  });

  test.each([
    ['XX', 'Date.now()'],
    ['GT', 'Date.now()'],
    ['XX', 'now'],
  ])('is found in a claim by ZADD %s at %s, which only works within one millisecond', async (flag, time) => {
    const claim = `const removed = await redis.zadd('delayed', 'XX', '${flag}', 'CH', ${time} + 30_000, id);`;
    const source = patch(inTake('const now = Date.now();'), [REMOVE, claim]);
    const { text, failure } = await check(`${source} export const finish = (redis, id) => redis.zrem('delayed', id);`);
    expect(text).toMatch(/Both workers got.*the two scores differ/);
    expect(source.split('\n')[failure.mark.line - 1]).toContain(claim);
    const claims = failure.trace.rows.map(({ label }) => label).filter((label) => /CH \d+ invoice/.test(label));
    expect(new Set(claims).size).toBe(2);
  });

  test.each([
    ["hset('owners', id, 1)", 'The replies differ'],
    ['set(`owner:${id}`, 1)', 'The replies are the same'],
  ])('is blamed on a claim by %s, and not on the read before it', async (claim, reason) => {
    const hide = "await redis.zadd('delayed', 'inf', id); const removed = 1;";
    const { text, failure } = await check(patch(solution(2), [REMOVE, `await redis.${claim};\n${hide}`]));
    expect(text).toContain(reason);
    expect(failure.mark.line).toBe(8);
  });

  test.each([
    ['a repeated read', "await redis.zcard('delayed'); await redis.zcard('delayed');"],
    ['a loop of reads', "for (let i = 0; i < 12; i++) await redis.exists('paused');"],
    [
      'a loop that sleeps',
      "for (let i = 0; i < 6; i++) await redis.exists('paused'), await new Promise((r) => setTimeout(r, Math.random() * 9));",
    ],
  ])('is found after %s', async (_, reads) => {
    expect((await check(patch(solution(1), [TAKE, `${TAKE} ${reads}`]))).text).toContain('Both workers got');
  });

  test('behind more repeats than the search follows is reported as an incomplete search', async () => {
    const reads = "for (let i = 0; i < 30; i++) await redis.exists('paused');";
    const { checks } = await check(inTake(reads));
    expect(checks.at(-1).scenarios[0]).toMatchObject({ title: 'one delayed job', isComplete: false });
  });

  test('that is too large to search is reported as cut short', async () => {
    // The extra commands are sent in one scenario only, which keeps the test short.
    const noise = "if ((await redis.zrange('delayed', 0, -1)).join() === 'invoice,reminder')";
    const { stepsPassed, checks } = await check(inTake(`${noise} for (let i = 0; i < 7; i++) await redis.incr('n');`));
    expect(stepsPassed).toBe(2);
    expect(checks.at(-1).scenarios.filter(({ isComplete }) => !isComplete)).toHaveLength(1);
  });
});

describe('a clear message explains', () => {
  const LUA = 'await redis.eval(`\nlocal x = 1\nreturn x + nothing\n`, 0);';
  test.each([
    [
      'a missing export',
      solution(2).replace('export async function take', 'async function take'),
      /does not export `take\(\)`/,
    ],
    ['a syntax error', inTake('const = ;'), /syntax error/, 5],
    ['an error on import', `throw new Error('oops');\n${solution(2)}`, /uncaught error.*oops/, 1],
    ['an import that never ends', `await new Promise(() => {});\n${solution(2)}`, /never finishes loading/, 1],
    ['an unknown package', `import 'lodash';\n${solution(2)}`, /Cannot import 'lodash'/, 1],
    ['a thrown error', inTake('null.x;'), /`take\(\)` threw an error.*TypeError/, 5],
    ['a rejection that nothing handles', inTake("Promise.reject(new Error('stray'));"), /uncaught error.*stray/, 5],
    ['a refused command', inTake("await redis.zadd('x', 'soon', 'a');"), /Redis refused.*not a valid float/, 5],
    [
      'a missing await on a read',
      patch(solution(2), ['await redis.zrangebyscore', 'redis.zrangebyscore']),
      /`await` missing/,
      6,
    ],
    ['a missing await on a claim', patch(solution(2), [REMOVE, REMOVE.replace('await ', '')]), /`await` missing/, 8],
    ['a missing await in add()', patch(solution(2), ['await redis.zadd', 'redis.zadd']), /`await` missing/, 2],
    [
      'undefined instead of null',
      patch(solution(2), ['return null', 'return']),
      /returned `undefined` instead of an id or `null`/,
    ],
    [
      'an array instead of an id',
      patch(solution(2), ['? id :', '? [id] :']),
      /returned `\[ 'reminder' \]` instead of an id/,
    ],
    ['a string instead of a time', patch(solution(3), ['Number(score)', 'score']), /string instead of a number/],
    ['a Lua error, on its line of the file', inTake(LUA), /Lua script in `take\(\)` failed.*nothing/, 7],
    ['a Lua syntax error', inTake("await redis.eval('if x', 0);"), /Lua script in `take\(\)` failed.*compiling/, 5],
    [
      'an endless Lua loop',
      inTake("await redis.eval('while true do end', 0);"),
      /Lua script in `take\(\)` never ends/,
      5,
    ],
    ['an endless loop', inTake('while (true);'), /`take\(\)` never finishes.*endless loop/, 5],
    ['an endless promise chain', inTake('while (true) await null;'), /`take\(\)` never finishes.*endless/, 5],
    ['an endless loop of writes', inTake("while (true) await redis.incr('n');"), /never returns.*5,000 commands/, 5],
    ['endless polling', inTake("while (!(await redis.get('go')));"), /never returns.*still retrying/, 5],
    ['a promise that never settles', inTake('await new Promise(() => {});'), /never returns.*promise or a timer/, 5],
    [
      'a command that blocks for ever',
      inTake("await redis.blpop('x', 0);"),
      /never returns.*`BLPOP` was still blocking/,
      5,
    ],
    ['process.exit()', inTake('process.exit();'), /ended the process/, 5],
    ['a closed client', inTake('await redis.quit();'), /Connection is closed/],
    [
      'a timer in the producer',
      patch(solution(2), [
        "await redis.zadd('delayed', Date.now() + delay, id)",
        "setTimeout(() => redis.zadd('delayed', 0, id), delay)",
      ]),
      /not in any key/,
    ],
    [
      'state kept in a global',
      'export async function add(_, id) { globalThis.job = id; } export async function take() { return globalThis.job ?? null; }',
      /no worker got it/,
    ],
  ])('%s', async (_, source, message, line) => {
    const { text, failure } = await check(source, 3);
    expect(text).toMatch(message);
    if (line) expect(failure.mark.line).toBe(line);
  });

  test('a job that is stuck, with its key and its deadline', async () => {
    const { failure } = await check(patch(solution(2), ['Date.now() + delay', 'Date.now() + delay * 1000']));
    expect(failure.explanation).toBe('A worker should have had `reminder` by 2.5 s. Its id appears only in `delayed`.');
    expect(failure.trace.rows.at(-1)).toMatchObject({ kind: 'deadline', places: ['delayed'] });
  });

  test('a job that an earlier take() dropped, with the command that dropped it', async () => {
    const { failure } = await check(
      inTake("const [job, due] = await redis.zpopmin('delayed'); return due <= Date.now() ? job : null;"),
    );
    expect(failure.explanation).toContain('Worker A’s `ZPOPMIN delayed` removed it from `delayed`');
    expect(failure.mark).toEqual({ line: 5, text: 'Worker A removed the job here' });
  });

  test('a job that a script moved and then dropped, with that script open', async () => {
    const source = patch(solution(6), ['ready)[1]', 'ready)[0]']);
    const { failure } = await check(source);
    expect(failure.explanation).toContain(
      'Worker A moved it from `delayed` to `ready`. Then `ZPOPMIN ready` removed it from `ready`, and nothing put it back. The script returned `nil`.',
    );
    expect(source.split('\n')[failure.mark.line - 1]).toContain('ready)[0]');
    const opened = failure.trace.rows.filter(({ isOpen }) => isOpen).flatMap(({ commands }) => commands);
    expect(opened.filter(({ isFaulty }) => isFaulty)).toMatchObject([{ text: 'ZPOPMIN ready' }]);
  });

  test('a Lua error, with that script open', async () => {
    const { failure } = await check(patch(solution(6), ['  return id\n', '  return id + 1\n']));
    expect(failure.trace.rows.filter(({ isOpen }) => isOpen)).toMatchObject([{ label: 'EVAL script' }]);
  });

  test('a job that is stuck where it was moved to, without calling it dropped', async () => {
    const { failure } = await check(patch(solution(6), ["'ZPOPMIN', ready", "'ZPOPMIN', 'redy'"]));
    expect(failure.explanation).toMatch(/Its id appears only in `priorities` and `ready`\.$/);
  });

  test('a job whose key expired, with the command that set the TTL', async () => {
    const { failure } = await check(fixture('0-ttl-on-delayed-set'));
    expect(failure.explanation).toContain('in `delayed` until that key expired, because of `PEXPIRE delayed 3600040`');
  });

  test('a tie, with the score', async () => {
    expect((await check(solution(4), 5)).text).toMatch(
      /`alpha` was taken before `zeta`.*In `ready`, `alpha` and `zeta` both had the score/,
    );
  });
});

test.each([
  ['logs a lot', inTake("for (let i = 0; i < 100; i++) console.log('x'.repeat(1000));")],
  ['cleans up without waiting', patch(solution(2), [REMOVE, `${REMOVE} redis.del('scratch');`])],
  ['excludes the current millisecond', patch(solution(2), ["'-inf', Date.now()", "'-inf', `(${Date.now()}`"])],
  [
    'sleeps in add()',
    patch(solution(2), ['await redis.zadd', 'await new Promise((r) => setTimeout(r, 5)); await redis.zadd']),
  ],
  [
    'opens a client of its own',
    `import Redis from 'ioredis'; const own = new Redis();\n${solution(2).replaceAll('redis.', 'own.')}`,
  ],
  ['uses module.exports', `${solution(2).replaceAll('export ', '')}\nmodule.exports = { add, take };`],
  ['has types in a .js file', solution(2).replaceAll('(redis', '(redis: any')],
])('a correct queue passes if it %s', async (_, source) => {
  const { stepsPassed, text } = await check(source);
  expect(stepsPassed, text).toBe(2);
});

test.each([
  [
    'drops the due jobs beyond its batch',
    patch(solution(6), ["redis.call('ZREM', key, id)", "redis.call('ZREMRANGEBYSCORE', key, '-inf', now)"]),
    1,
    /was due, but no worker got it/,
  ],
  ['promotes five jobs at a time', patch(solution(5), ['0, 100', '0, 5']), 4, /left `job28` in `delayed`/],
  ['has a multiplier that outlasts the usual adds', patch(solution(5), ['2 ** 32', '2500']), 5, /before `urgent2499`/],
  [
    'reclaims leases only after it has popped a job',
    patch(solution(6), ['promote(active)', ''], ['  return id\n', '  promote(active) return id\n']),
    6,
    /The lease on .* had run out/,
  ],
  [
    'lets a worker see half of an add()',
    patch(fixture('6-set-per-priority'), ['.multi()', '.pipeline()']),
    6,
    /taken before `payment`.*`tier:5`.*was added during Worker A’s `take\(\)`/,
  ],
  [
    'gives two producers the same number',
    patch(solution(6), [
      "const transaction = redis.multi().hset('priorities', id, priority);",
      "const n = Number(await redis.get('n')) + 1; await redis.set('n', n); await redis.hset('slots', n, priority); const transaction = redis.multi().hset('priorities', id, await redis.hget('slots', n));",
    ]),
    6,
    /is more urgent/,
  ],
])('a queue fails if it %s', async (_, source, step, message) => {
  const { failure, text } = await check(source, step);
  expect(failure?.step, text).toBe(step);
  expect(text).toMatch(message);
});

test('a script in a failing run lists its commands with their lines', async () => {
  const { rows } = (await check(patch(solution(6), ['30_000', '10_000']), 6)).failure.trace;
  const { commands } = rows.findLast(({ label }) => label === 'EVAL script');
  const lines = solution(6).split('\n');
  expect(commands.length).toBeGreaterThan(5);
  for (const { text, line } of commands) expect(lines[line - 1]).toContain(`'${text.split(' ')[0]}'`);
});

test('a file over the length limit is refused', async () => {
  await expect(check(' '.repeat(100_001))).rejects.toThrow('over the limit of 100,000 characters');
});

const measure = async (source) =>
  (await measureCosts({ name: 'queue.js', source }, undefined, [100, 1000])).map(({ perJob }) => perJob);

test('costs grow with the backlog only for a queue that reads all of it', async () => {
  const [small, large] = await measure(solution(6));
  expect([small.roundTrips, large.roundTrips]).toEqual([3, 3]);
  expect(large.work / small.work).toBeCloseTo(1, 0);
  const [few, many] = await measure(patch(solution(2), [", 'LIMIT', 0, 1", '']));
  expect(many.work / few.work).toBeGreaterThan(4);
  expect(await measure(solution(0))).toEqual([undefined, undefined]);
});

test.each([
  ['Math.random();', false],
  ['crypto.randomUUID();', false],
  ["(await import('node:crypto')).randomInt(10);", false],
  ['await redis.randomkey();', false],
  ["await redis.zrandmember('delayed');", false],
  [`await redis.eval("return redis.call('ZRANDMEMBER', 'delayed')", 0);`, false],
  ["await redis.eval('return math.random(10)', 0);", false],
  ["await redis.evalsha(await redis.script('LOAD', 'local m = math return m.random(10)'), 0);", false],
  ["await redis.eval('return math.floor(1.5)', 0);", true],
  ['if (!redis) Math.random();', true],
])('claims every order only if nothing is random: %s', async (code, isComplete) => {
  const { stepsPassed, checks } = await check(inTake(code));
  expect(stepsPassed).toBe(2);
  expect(checks.flatMap(({ scenarios }) => scenarios).every((scenario) => scenario.isComplete)).toBe(isComplete);
});
