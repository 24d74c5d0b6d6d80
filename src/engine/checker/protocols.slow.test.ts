import { describe, expect, test } from 'vitest';
import { searchPollers } from './pollers/search-pollers.ts';
import { checkQueue } from './queue/check-queue.ts';
import { describeCommand } from './trace/describe-command.ts';
import { Recorder } from './trace/recorder.ts';
import { Trial } from './trial.ts';

const LOGIN = "'redis://app:secret@cache:6379'";
/** The arguments of `new Redis()`, and how that client's reply to WITHSCORES gives its first entry. */
const CLIENTS = [
  ['', '[id, score]'],
  ['{ protocol: 2 }', '[id, score]'],
  [LOGIN, '[id, score]'],
  [`${LOGIN}, { protocol: 2 }`, '[id, score]'],
  ["{ replyMapping: 'resp3' }", '[[id, score] = []]'],
  [`${LOGIN}, { replyMapping: 'resp3' }`, '[[id, score] = []]'],
];

const connect = (options: string): string => `import Redis from 'ioredis'; const redis = new Redis(${options});`;

describe.each(CLIENTS)('new Redis(%s)', (options, entry) => {
  const READ = `const ${entry} = await redis.zrange('invoices', 0, 0, 'WITHSCORES');`;
  const CLAIM = "(await redis.zrem('invoices', id))";

  const check = (claim: string): ReturnType<typeof checkQueue> => {
    const source = `${connect(options)}
      export const add = (_, id, { delay = 0 } = {}) => redis.zadd('invoices', Date.now() + delay, id);
      export async function take() { ${READ} return id && score <= Date.now() && ${claim} ? id : null; }`;
    return checkQueue({ file: { name: 'queue.js', source }, lastStep: 2 });
  };

  const search = (claim: string): ReturnType<typeof searchPollers> => {
    const source = `${connect(options)}
      for (;;) {
        ${READ}
        if (id && score <= Date.now() && ${claim}) await redis.rpush('charges', id);
        await new Promise((wake) => setTimeout(wake, 2000));
      }`;
    return searchPollers({ name: 'poller.js', source });
  };

  test('can pass the first steps of Build a queue, and its race is drawn in the usual way', async () => {
    expect(await check(CLAIM)).toMatchObject({ stepsPassed: 2, failure: undefined });
    const { failure } = await check(`${CLAIM} >= 0`);
    expect(failure.message).toBe('Both workers got `invoice`.');
    expect(failure.trace.rows.map(({ reply }) => reply)).toContainEqual(expect.stringMatching(/^\[invoice, \d+\]$/));
  });

  test('can pass the race search, which still finds a double charge', async () => {
    expect((await search(CLAIM)).failure).toBeUndefined();
    const { failure } = await search(`${CLAIM} >= 0`);
    expect(failure.text).toMatch(/twice/);
    expect(failure.steps[0]).toMatch(/gets `\[invoice-1, \d+\]`/);
  });
});

/** Runs the body of a function, and returns each command with its reply as a diagram would show them. */
async function trace(options: string, body: string): Promise<string[]> {
  const source = `import Redis from 'ioredis';
    export async function run(other) { const redis = new Redis(${options}); ${body} }`;
  const recorder = new Recorder([], 0);
  const trial = new Trial({ name: 'queue.js', source }, { recorder });
  try {
    trial.invoke(await trial.start('A'), 'run', []);
    await trial.finishCalls();
  } finally {
    await trial.close();
  }
  return recorder.events
    .filter((event) => event.kind === 'command')
    .map((event) => describeCommand(event, source, []))
    .map(({ text, reply }) => `${text}: ${reply}`);
}

test.each([
  'get nothing',
  'zscore z a',
  'zmscore z a nothing',
  'zrange z 0 -1 WITHSCORES',
  'zpopmin z',
  'zpopmin z 2',
  'zmpop 1 z MIN COUNT 2',
  'zscan z 0',
  'bzpopmin z 1',
  'bzpopmin nothing 1',
  'hgetall h',
  'hrandfield h 1 WITHVALUES',
  'smembers s',
  'xread STREAMS x 0',
])('a diagram shows the same reply to `%s` in both protocols, alone and in a transaction', async (command) => {
  const [name, ...args] = command.split(' ');
  const call = `${name}(...${JSON.stringify(args)})`;
  const fill = `await redis.pipeline().zadd('z', 1.5, 'a', 2, 'b').hset('h', 'f', 'v').sadd('s', 'a').xadd('x', '*', 'f', 'v').exec();`;
  const body = `${fill} await redis.${call}; ${fill} await redis.multi().get('a').${call}.exec();`;
  const commands = await trace('', body);
  expect(commands).toContainEqual(expect.stringMatching(new RegExp(`^${command}: .`, 'i')));
  expect(commands.at(-1)).toMatch(/EXEC: \[\(?nil\)?, .+\]$/);
  expect(commands).toEqual(await trace('{ protocol: 2 }', body));
});

test('a message to a subscriber is not taken for the reply to its blocked command', async () => {
  const commands = await trace(
    '',
    `await redis.subscribe('news');
    setTimeout(() => other.publish('news', 'hello').then(() => other.rpush('list', 'a')), 100);
    await redis.blpop('list', 1);`,
  );
  expect(commands.slice(0, 2)).toEqual(['SUBSCRIBE news: [subscribe, news, 1]', 'BLPOP list 1: [list, a]']);
});

test('an earlier call is not drawn in detail when a new worker fails before its first command', async () => {
  const source = `export const add = (redis, id) => redis.zadd('jobs', 0, id); export const take = () => process.exit();`;
  const { failure } = await checkQueue({ file: { name: 'queue.js', source }, lastStep: 1 });
  expect(failure.trace.rows.map(({ label }) => label)).toEqual([expect.stringMatching(/^add\(/), 'exits']);
});
