import { Queue } from 'bullmq';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { splitArgs, type Reply } from '#engine/redis/index.ts';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { parseInput } from '../../parse/input.ts';
import { exportInput } from '../../share/index.ts';
import { diagnoseText, exchange, NOW } from '../../testing/diagnose-text.ts';

const DELAYED = 'bull:mail:delayed';
const JOBS = 150;
const dueTime = (job: number): number => NOW + 1000 * (job + 1);
const ids = (from: number, to: number): string[] =>
  Array.from({ length: Math.abs(to - from) + 1 }, (_, at) => `j${from + at * Math.sign(to - from)}`);

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
  const queue = new Queue('mail', { connection: real.queueOptions.connection });
  await queue.addBulk(
    ids(0, JOBS - 1).map((jobId, job) => ({
      name: 'send',
      data: {},
      opts: { jobId, timestamp: NOW, delay: dueTime(job) - NOW },
    })),
  );
  await queue.close();
  await real.call('ZADD', 'reminders', ...ids(0, 2).flatMap((id, job) => [String(dueTime(job)), id]));
});
afterAll(() => real.stop());

const idsIn = (text: string): string[] => diagnoseText(text).subjects.flatMap((s) => s.diagnoses.map(({ id }) => id));
const commandsIn = (text: string): string[] =>
  diagnoseText(text).subjects.flatMap(({ commands }) => commands.map(({ line }) => line.replace('redis-cli ', '')));
const run = (command: string): Promise<Reply> => real.call(...splitArgs(command)!);
const paste = async (command: string): Promise<string> => exchange(command, await run(command));
const share = async (text: string, isRedacted: boolean): Promise<string> =>
  (await exportInput(parseInput(text), { what: 'paste', isRedacted, site: '' }, NOW))!;

/** Runs the only suggested command, checks that it needs no further correction, and returns its members. */
async function followAdvice(text: string): Promise<unknown[]> {
  const [command, ...others] = commandsIn(text);
  expect(others).toEqual([]);
  const reply = (await run(command!)) as Reply[];
  expect(Number(reply[1])).toBeGreaterThan(NOW);
  expect(commandsIn(exchange(command!, reply))).toEqual([]);
  return reply.filter((_, at) => at % 2 === 0);
}

describe('a range without scores', () => {
  test.each([
    [`ZRANGE ${DELAYED} 0 -1`, ids(0, 9)],
    [`zrange ${DELAYED} 5 24`, ids(5, 24)],
    [`ZRANGE ${DELAYED} -3 -1`, ids(147, 149)],
    [`ZRANGE ${DELAYED} -1000 -1`, ids(140, 149)],
    [`ZRANGE ${DELAYED} 0 9999999999`, ids(0, 9)],
    [`ZRANGE ${DELAYED} 0 2147483647`, ids(0, 9)],
    [`ZREVRANGE ${DELAYED} 0 -1`, ids(149, 140)],
    [`ZRANGE ${DELAYED} 0 1 REV`, ids(149, 148)],
    [`ZRANGEBYSCORE ${DELAYED} -inf +inf`, ids(0, 9)],
    [`ZRANGEBYSCORE ${DELAYED} -inf +inf LIMIT 4 -1`, ids(4, 13)],
    [`ZRANGE ${DELAYED} +inf (0 BYSCORE REV LIMIT 1 2`, ids(148, 147)],
    ['ZRANGE reminders 0 -1', ids(0, 2)],
  ])('%s', async (command, members) => {
    const text = await paste(command);
    expect(idsIn(text).at(-1)).toBe('missing-scores');
    expect(await followAdvice(text)).toEqual(members);
  });

  test.each([
    [`> await redis.zrange('${DELAYED}', 0, -1)\n[ 'j0', 'j1' ]`, ids(0, 9)],
    [`> await redis.zrangebyscore('${DELAYED}', 0, limit)\n[ 'j0', 'j1' ]`, ids(0, 9)],
    [`>>> r.zrange('${DELAYED}', 0, 1, desc=True)\n[b'j149', b'j148']`, ids(149, 148)],
    [`> await client.zRange('reminders', 0, ${dueTime(1)}, { BY: 'SCORE' })\n[ 'j0', 'j1' ]`, ids(0, 1)],
  ])('%j', async (text, members) => {
    expect(await followAdvice(text)).toEqual(members);
  });

  test.each([`ZRANGE ${DELAYED} 0 5 WITHSCORES`, `ZSCORE ${DELAYED} j0`])('is fine next to %s', async (command) => {
    const [bare, scored] = [await paste(`ZRANGE ${DELAYED} 0 0`), await paste(command)];
    expect([...commandsIn(bare + scored), ...commandsIn(scored + bare)]).toEqual([]);
  });

  test('does not displace the headline', async () => {
    const paused = exchange('HGET bull:mail:meta paused', '1');
    const text = paused + (await paste(`ZRANGE ${DELAYED} 0 -1`));
    expect(diagnoseText(text).headline).toContain('paused');
    expect(idsIn(text)).toContain('missing-scores');
  });
});

describe('scores in place of positions', () => {
  test.each([
    [`ZRANGE ${DELAYED} -inf +inf`, ids(0, 9)],
    [`ZRANGE ${DELAYED} -inf +inf LIMIT 0 3`, ids(0, 2)],
    [`ZRANGE ${DELAYED} ${dueTime(2)} ${dueTime(4)}`, ids(2, 4)],
    [`ZRANGE ${DELAYED} (${dueTime(2)} (${dueTime(5)} WITHSCORES`, ids(3, 4)],
    [`ZRANGE ${DELAYED} ${dueTime(2) / 1000} ${dueTime(4) / 1000}`, ids(2, 4)],
    [`ZRANGE ${DELAYED} ${dueTime(2) * 4096} ${dueTime(4) * 4096}`, ids(2, 4)],
    [`ZRANGE ${DELAYED} 0 ${dueTime(1)}`, ids(0, 1)],
    [`ZRANGE ${DELAYED} ${dueTime(148)} -1`, ids(148, 149)],
    [`ZREVRANGE ${DELAYED} ${dueTime(4)} ${dueTime(2)}`, ids(4, 2)],
    [`ZRANGE reminders ${dueTime(1)} ${dueTime(2)}`, ids(1, 2)],
  ])('%s', async (command, members) => {
    const text = await paste(command);
    expect(diagnoseText(text).headline).toContain('positions, not scores');
    expect(await followAdvice(text)).toEqual(members);
  });

  test('scales plain times that were already read by score', async () => {
    const text = await paste(`ZRANGEBYSCORE ${DELAYED} 0 ${dueTime(1)}`);
    expect(idsIn(text)[0]).toBe('unpacked-bounds');
    expect(await followAdvice(text)).toEqual(ids(0, 1));
  });

  test.each([`ZRANGE ${DELAYED} 500 600`, 'ZRANGE missing 0 -1', `ZRANGEBYSCORE reminders 0 ${NOW}`])(
    'accepts the empty reply to %s',
    async (command) => {
      expect(commandsIn(await paste(command))).toEqual([]);
    },
  );
});

/** Runs commands on an empty `cities` key, and returns the transcript. */
async function session(...commands: string[]): Promise<string> {
  await run('DEL cities');
  let text = '';
  for (const command of commands) text += await paste(command);
  return text;
}

describe('a lexicographic range', () => {
  const MIXED = 'ZADD cities 9 athens 2 lima 3 oslo';
  const RANGE = 'ZRANGEBYLEX cities [athens [athens';

  test('misses a member in the range, and returns others, if the scores differ', async () => {
    await session(MIXED);
    expect(await run(RANGE)).toEqual([]);
    await session('ZADD cities 1 lima 2 athens 3 oslo');
    expect(await run('ZRANGEBYLEX cities [b +')).toContain('athens');
  });

  test.each([
    [[MIXED, RANGE]],
    [[MIXED, 'zrevrangebylex cities [oslo [oslo']],
    [[MIXED, 'ZRANGE cities [lima [lima bylex']],
    [[MIXED, 'ZLEXCOUNT cities [athens [athens']],
    [[MIXED, 'ZRANGEBYLEX cities [a [m']],
    [[MIXED, 'ZREMRANGEBYLEX cities [a [b']],
    [[MIXED, RANGE, 'ZRANGE cities 0 -1 WITHSCORES']],
    [['ZADD cities 0 lima', 'ZADD cities -1 oslo', RANGE]],
  ])('is explained in %j', async (commands) => {
    expect(diagnoseText(await session(...commands)).headline).toContain('needs equal scores');
  });

  test.each([
    ['ZRANGEBYLEX timers [mail: (mail:~', 'includes `chat:a`'],
    ['ZRANGEBYLEX timers - +', 'lists `mail:a` before `chat:a`'],
    ['ZREVRANGEBYLEX timers + -', 'lists `chat:a` before `mail:a`'],
    ['zrange timers + - bylex rev', 'lists `chat:a` before `mail:a`'],
    ['ZRANGEBYLEX timers [mail: + LIMIT 1 1', 'includes `chat:a`'],
  ])('is explained from the reply to %s alone, and in a shared copy', async (range, proof) => {
    await run('ZADD timers 1 mail:a 2 chat:a 3 chat:b 4 mail:b');
    const text = await paste(range);
    for (const version of [text, await share(text, false)]) {
      const { headline, subjects } = diagnoseText(version);
      expect(headline).toContain('the scores of `timers` differ');
      expect(JSON.stringify(subjects)).toContain(proof);
    }
  });

  test('loses its bounds in a redacted copy', async () => {
    const copy = await share(await session(MIXED, RANGE), true);
    expect(copy).toContain('ZRANGEBYLEX');
    expect(copy).not.toContain('athens');
  });

  test.each([
    'ZRANGEBYLEX words [a (c',
    'ZRANGEBYLEX words (09 [B',
    'ZRANGEBYLEX words [a [a',
    'ZRANGEBYLEX words "[a" "(a\\xff"',
    'ZRANGEBYLEX words - +',
    'ZREVRANGEBYLEX words (c [a',
    'ZRANGE words + (a BYLEX REV',
    'ZRANGEBYLEX words [x [y',
  ])('only gets a reminder for the correct reply to %s, and so does a shared copy', async (range) => {
    await real.call(
      'ZADD',
      'words',
      ...['10', '9', '0930', 'B', 'a', 'ab', 'aé', 'b', 'é', '～', '😀'].flatMap((word) => ['0', word]),
    );
    const text = await paste(range);
    for (const version of [text, await share(text, false)])
      expect(
        idsIn(version).filter((id) => id.startsWith('lex-')),
        version,
      ).toEqual(['lex-unknown-scores']);
  });

  test.each([
    "> await redis.zrangebylex('words', `[${prefix}`, `(${prefix}~`)\n[ 'load', 'login' ]",
    "> await redis.zrangebylex('words', '[' + prefix, '(' + prefix + '~')\n[ 'load', 'login' ]",
    "> await redis.zrangebylex('words', '[lo', '(lo\\xff')\n[ 'load', 'login' ]",
    ">>> r.zrangebylex('words', f'[{prefix}', f'({prefix}~')\n[b'load', b'login']",
    "> await redis.zrangebylex('words', min, '(lp')\n[ 'load', 'login' ]",
    "> await redis.zrangebylex('words', '[lo' + from, '(lo' + to)\n[ 'load', 'login' ]",
    '> ZRANGEBYLEX words (removed) (removed)\n1) "load"\n2) "zoo"',
    ">>> r.zrevrangebylex('words', min='[lo', max='(lp')\n[b'login', b'load']",
    ">>> r.zrevrangebylex('words', '(lp', '[lo')\n[b'login', b'load']",
    ">>> r.zrange('words', '(lp', '[lo', desc=True, bylex=True)\n[b'login', b'load']",
  ])('is not blamed on the scores when its bounds are unclear in %j', (text) => {
    expect(idsIn(text)).not.toContain('lex-mixed-scores');
  });

  test('is explained in a client call', async () => {
    const call = ">>> r.zrange('cities', '[athens', '[athens', bylex=True)\n[]";
    expect(idsIn((await session(MIXED)) + call)[0]).toBe('lex-mixed-scores');
  });

  test.each([
    [['ZADD cities 5 lima 5 oslo', RANGE]],
    [[RANGE]],
    [[MIXED, 'ZRANGEBYLEX towns [a [b']],
    [[MIXED, 'ZRANGEBYLEX cities a b']],
    [[MIXED, 'ZRANGEBYSCORE cities 20 30']],
    [[MIXED, 'ZADD cities 0 athens 0 lima 0 oslo', RANGE]],
  ])('is not blamed on the scores in %j', async (commands) => {
    expect(idsIn(await session(...commands))).not.toContain('lex-mixed-scores');
  });
});

test('does not take part of a computed bound for the bound', () => {
  const { subjects } = diagnoseText(
    "> await redis.zrangebyscore('bull:mail:delayed', 0, Date.now() * 4096)\n[ '7', '8' ]",
  );
  expect(subjects.flatMap(({ commands }) => commands)).toMatchObject([
    { line: 'redis-cli ZRANGE bull:mail:delayed 0 9 WITHSCORES' },
  ]);
});

describe.each([
  `ReplyError: ERR value is not an integer or out of range script: ${'0a'.repeat(20)}, on @user_script:188.`,
  '> ZADD reminders soon j0\n(error) ERR value is not a valid float',
  `> ZCOUNT ${DELAYED} 0 now\n(error) ERR min or max is not a float`,
])('the unknown error in %j', (text) => {
  const NO_EXPLANATION = 'The inspector has no explanation for this error.';

  test('is reported as unexplained, with no lesson', () => {
    const findings = diagnoseText(text).subjects.flatMap(({ diagnoses }) => diagnoses);
    expect(findings[0].evidence).toContain(NO_EXPLANATION);
    expect(findings.flatMap(({ lesson }) => lesson ?? [])).toEqual([]);
  });

  test.each([false, true])('has no link to an explanation in a report (redacted: %s)', async (isRedacted) => {
    const report = await exportInput(parseInput(text), { what: 'report', isRedacted, site: '' }, NOW);
    expect(report).toContain(NO_EXPLANATION);
    expect(report).not.toContain('Read the explanation');
  });
});
