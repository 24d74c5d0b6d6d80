import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Redis, WatchedKeys } from '#engine/redis/index.ts';
import { race } from './race.ts';
import { search } from './search.ts';
import { Trial } from './trial.ts';

const KEYS = ['a', 'b'];

/** Generator code that yields commands, so that it can also run without the checker. `me` names the process. */
const STATEMENTS = {
  read: (key, times) => `for (let i = 0; i < ${times}; i++) last = yield ['GET', '${key}'];`,
  note: (key) => `seen.push(yield ['GET', '${key}']);`,
  write: (key) => `yield ['SET', '${key}', me + last];`,
  remove: (key) => `seen.push(yield ['DEL', '${key}']);`,
  claim: (key) => `if (!(yield ['EXISTS', '${key}'])) seen.push(yield ['SET', '${key}', me]);`,
  retry: (key, times) => `for (let i = 0; i < ${times} && !(yield ['SETNX', '${key}', me]); i++) seen.push('busy');`,
  swap: (key) => `yield ['WATCH', '${key}']; seen.push(yield ['COMMIT', '${key}', me]);`,
};

const statement = fc
  .tuple(fc.constantFrom(...Object.values(STATEMENTS)), fc.constantFrom(...KEYS), fc.integer({ min: 1, max: 4 }))
  .map(([write, key, times]) => write(key, times));
const toProgram = (lines) =>
  `function* (me) { let last = ''; const seen = []; ${lines.join(' ')} return [last, seen]; }`;
const program = fc.array(statement, { minLength: 1, maxLength: 3 }).map(toProgram);

const describeOutcome = (redis, results) => JSON.stringify([results, KEYS.map((key) => redis.call('GET', key))]);

/** Tries every order directly on the simulator, with none of the checker's shortcuts. */
function tryEveryOrder(programs) {
  const generators = programs.map((source) => new Function(`return ${source}`)());
  const outcomes = new Set();
  const prefixes = [[]];
  for (const prefix of prefixes) {
    const redis = new Redis();
    const processes = generators.map((generate, index) => {
      const steps = generate(`p${index}`);
      return { steps, next: steps.next(), watched: new WatchedKeys(redis.db) };
    });
    const order = [];
    for (;;) {
      const ready = [0, 1].filter((index) => !processes[index].next.done);
      if (ready.length === 0) break;
      if (order.length >= prefix.length && ready.length === 2) prefixes.push([...order, 1]);
      order.push(prefix[order.length] ?? ready[0]);
      const process = processes[order.at(-1)];
      process.next = process.steps.next(execute(redis, process.watched, process.next.value));
    }
    const results = processes.map(({ next }) => next.value);
    outcomes.add(describeOutcome(redis, results));
  }
  return { outcomes, orders: prefixes.length };
}

function execute(redis, watched, [name, key, value]) {
  if (name === 'WATCH') return watched.add([key]);
  if (name === 'COMMIT') {
    const isRefused = watched.changed;
    watched.clear();
    return !isRefused && execute(redis, watched, ['SET', key, value]) === 'OK';
  }
  const reply = redis.call(name, key, ...(value ? [value] : []));
  return name === 'SET' ? 'OK' : reply;
}

async function searchOrders(programs) {
  const source = `const programs = [${programs.join()}];
    const send = async (redis, [name, ...args]) =>
      name === 'COMMIT' ? (await redis.multi().set(...args).exec()) !== null : redis.call(name, ...args);
    export async function run(redis, index) {
      const steps = programs[index]('p' + index);
      let next = steps.next();
      while (!next.done) next = steps.next(await send(redis, next.value));
      return next.value;
    }`;
  const outcomes = new Set();
  const { failed, ...coverage } = await search(async (choose) => {
    const trial = new Trial({ name: 'pair.js', source });
    const results = [];
    try {
      const actors = [await trial.start('A'), await trial.start('B')];
      for (const [index, actor] of actors.entries())
        trial.invoke(actor, 'run', [index], (result) => (results[index] = result));
      await race(trial, choose);
      outcomes.add(describeOutcome(trial.redis, results));
    } finally {
      await trial.close();
    }
  });
  if (failed) throw failed.error;
  return { outcomes, ...coverage };
}

test('a complete search reaches the same outcomes as trying every order', { timeout: 120_000 }, async () => {
  const completed = [];
  await fc.assert(
    fc.property(fc.tuple(program, program), async (programs) => {
      const [searched, all] = [await searchOrders(programs), tryEveryOrder(programs)];
      completed.push(searched.isComplete);
      expect([...all.outcomes]).toEqual(expect.arrayContaining([...searched.outcomes]));
      if (searched.isComplete) expect(searched).toMatchObject(all);
    }),
    { numRuns: Number(process.env.SEARCH_PAIRS ?? 40) },
  );
  expect(completed.filter(Boolean).length).toBeGreaterThan(completed.length / 2);
  expect(completed).toContain(false);
});

test.each([
  [2, true],
  [3, true],
  [4, false],
  [20, false],
])('finds a race that follows %i identical reads', async (times, isComplete) => {
  const source = toProgram([STATEMENTS.read('b', times), STATEMENTS.claim('a')]);
  const searched = await searchOrders([source, source]);
  const bothClaim = [...searched.outcomes].filter((outcome) => outcome.match(/"OK"/g).length === 2);
  expect(bothClaim).toHaveLength(2);
  expect(searched.isComplete).toBe(isComplete);
});

test('ends, and reports an incomplete search, when a process retries without limit', async () => {
  const source = toProgram([STATEMENTS.retry('a', Infinity), STATEMENTS.write('b'), STATEMENTS.remove('a')]);
  const { outcomes, isComplete } = await searchOrders([source, source]);
  expect(outcomes.size).toBeGreaterThan(1);
  expect(isComplete).toBe(false);
});
