/** Checks that the playground and the inspector agree about pastes from queues that don’t use BullMQ. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseInput } from '#engine/diagnosis/parse/input.ts';
import { isRounded } from '#engine/diagnosis/pitfalls/rounding.ts';
import { exportInput } from '#engine/diagnosis/share/index.ts';
import { diagnoseText, exchange, NOW } from '#engine/diagnosis/testing/diagnose-text.ts';
import { Scripting } from '#engine/lua/index.ts';
import { commandAction } from '#engine/replay/index.ts';
import { describeKey } from '#ui/keys/describe-key.ts';
import { Cli, type CommandLine } from '#workbench/prompt/cli.ts';
import { readLines } from '#workbench/prompt/lines.ts';

const PER_SECOND = { seconds: 1, milliseconds: 1e3, microseconds: 1e6, nanoseconds: 1e9 } as const;
const units = fc.constantFrom('seconds', 'milliseconds', 'microseconds', 'nanoseconds');
const times = fc.noBias(fc.integer({ min: Date.UTC(2015, 0) / 1000, max: Date.UTC(2041, 0) / 1000 }));
const keys = fc.constantFrom('reminders', 'jobs:delayed', 'jobs:prioritized', 'app:jobs:delayed', 'app:jobs:failed');

const ABORTED = '> WATCH jobs\nOK\n> MULTI\nOK\n> ZREM jobs a\nQUEUED\n> EXEC\n(nil)';

function play(text: string): CommandLine[] {
  const cli = new Cli(Scripting);
  return readLines(text).commands.map((words) => cli.do(commandAction(words)) as CommandLine);
}

const remarksOn = (text: string): string[] => play(text).flatMap(({ pitfall }) => pitfall?.title ?? []);
const findingsOn = (text: string): string[] =>
  diagnoseText(text).subjects.flatMap(({ diagnoses }) => diagnoses.map(({ id }) => id));
const listing = (key: string, score: number): string => exchange(`ZRANGE ${key} 0 -1 WITHSCORES`, ['a', String(score)]);

describe('scores', () => {
  test('shows a timestamp from 2015 to 2040 as that time, in any unit', async () => {
    await fc.assert(
      fc.property(keys, units, times, (key, unit, time) => {
        const score = time * PER_SECOND[unit];
        expect(describeKey(key, { type: 'zset', members: [{ member: 'a', score }] }).cards[0]!.time).toBe(time * 1000);
        expect(diagnoseText(listing(key, score)).keys[0]!.key.meaning).toBe(unit);
      }),
      { numRuns: 300, examples: [['reminders', 'milliseconds', 1_799_668_800]] },
    );
  });

  test('shows another queue’s packed priority and time as a number', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 99 }), times, (priority, time) => {
        expect(diagnoseText(listing('tasks:pending', priority * 1e13 + time * 1000)).keys[0]!.key.meaning).toBe(
          'number',
        );
      }),
    );
  });

  test('offers BullMQ’s reading as a possibility', () => {
    expect(diagnoseText(listing('jobs', 2 ** 33 + 7)).subjects[0]!.diagnoses[0]!.evidence).toEqual([
      'If this set uses BullMQ’s score format, 8589934599 means priority 2, arrival number 7.',
    ]);
  });

  test('decodes any score in a set that is beside BullMQ’s other keys', () => {
    const text = listing('shop:mail:delayed', 7e20) + exchange('GET shop:mail:pc', '3');
    expect(diagnoseText(text).keys[0]!.key.meaning).toBe('delayed');
  });
});

describe('pitfalls', () => {
  test.each([
    ['9100000000000001', '9100000000000000'],
    ['1790000000000000090', '1790000000000000000'],
    ['-9007199254740993', '-9007199254740992'],
    ['1790000000.123456789', '1.7900000001234567e+9'],
  ])('says that %s is rounded to %s', (typed, stored) => {
    const [text, title] = [`ZADD jobs NX 1 a ${typed} b`, `Redis rounds the score ${typed} to ${stored}.`];
    expect([...remarksOn(text), diagnoseText(text).headline]).toEqual([title, title]);
  });

  test('calls an integer rounded only if a double can’t hold it', async () => {
    await fc.assert(fc.property(fc.bigInt(0n, 2n ** 55n), (n) => isRounded(String(n)) === (BigInt(Number(n)) !== n)));
  });

  test.each([
    '0.1',
    '0.10000000000000001',
    '1.79e18',
    '9223372036854775808',
    '1790000000.500000',
    'inf',
    '9100000000000001 b x',
  ])('makes no remark on ZADD jobs %s a', (score) => expect(remarksOn(`ZADD jobs ${score} a`)).toEqual([]));

  test('says when an increment is rounded', () => {
    expect(remarksOn('ZADD z 9007199254740992 a 0.1 b\nZINCRBY z 1 a\nZINCRBY z 2 a\nZADD z INCR 0.2 b')).toEqual([
      'Redis rounds the sum of 9007199254740992 and 1 to 9007199254740992.',
      'Redis rounds the sum of 0.1 and 0.2 to 0.30000000000000004.',
    ]);
  });

  test('reports a bound only if its unit differs from the scores’', async () => {
    const ranges = fc.constantFrom(
      'ZRANGEBYSCORE z -inf %',
      'ZRANGE z (% 0 BYSCORE REV',
      'zcount z % +inf',
      'ZREMRANGEBYSCORE z 0 %',
    );
    await fc.assert(
      fc.property(units, units, times, ranges, (stored, asked, time, range) => {
        const text = `ZADD z ${time * PER_SECOND[stored]} a\n${range.replace('%', String(time * PER_SECOND[asked]))}`;
        expect(play(text)[1]!.pitfall?.fix).toBe(stored === asked ? undefined : `Give the bound in ${stored} too.`);
        expect(findingsOn(text).includes('bound-in-other-unit')).toBe(stored !== asked);
      }),
    );
  });

  test.each([
    ['ZADD z 1790000000 a\nZADD z 1790000060 a', true],
    ['ZADD z 1790000000 a\nZADD z XX 1790000060 a', false],
    ['ZADD z 1790000000 a\nZREM z a\nZADD z 1790000060 a', false],
  ])('notes a member that is scheduled twice in %j: %s', (text, isNoted) => {
    expect([remarksOn(text).length > 0, findingsOn(text).includes('repeated-member')]).toEqual([isNoted, isNoted]);
  });

  test('does not assume that a watched transaction ran if its reply is missing', () => {
    const {
      headline,
      keys: [listed],
    } = diagnoseText('ZADD z 1 a\nWATCH z\nZADD z 2 b\nMULTI\nZREM z a\nEXEC');
    expect(headline).toBe('`EXEC` is aborted if a watched key changes after `WATCH`.');
    expect(listed!.key.elements).toHaveLength(2);
  });

  test('replays clients that don’t overlap', () => {
    expect(play('# producer\nZADD z 1 a\n# worker\nWATCH z\nMULTI\nZREM z a\nEXEC').at(-1)!.output).toBe(
      '1) (integer) 1',
    );
  });

  test('explains an aborted EXEC', () => {
    const { headline } = diagnoseText(ABORTED);
    expect(headline).toContain('a watched key changed');
    expect(remarksOn('A> WATCH z\nOK\nB> ZADD z 1 a\n(integer) 1\nA> MULTI\nOK\nA> EXEC\n(nil)')).toEqual([headline]);
    expect(remarksOn('WATCH z\nMULTI\nZADD z 1 a\nEXEC')).toEqual([]);
  });

  test.each([
    ABORTED,
    'A> WATCH z\nA> MULTI\nB> ZADD z 1 a\nA> EXEC',
    '# Client 1\nWATCH z\nMULTI\nZREM z a\nEXEC\n# Client 2\nZADD z 1 b',
  ])('refuses to replay a transaction that needs a second client: %j', (text) => {
    expect(readLines(text)).toMatchObject({ commands: [], rest: text, lesson: '/field-notes/watch-aborts/' });
  });

  test.each([
    ABORTED,
    'ZADD z 9100000000000001 a',
    'ZINCRBY z 9100000000000001 a',
    'ZADD z 1790000005000 a\nZREMRANGEBYSCORE z 0 1790000060',
  ])('keeps the headline in a shared copy of %j', async (text) => {
    const copy = await exportInput(parseInput(text), { what: 'paste', isRedacted: false, site: '' }, NOW);
    expect(diagnoseText(copy!).headline).toBe(diagnoseText(text).headline);
  });
});

describe('pastes', () => {
  test.each([
    '6379> ',
    'cache:0>',
    'prod> ',
    'My Redis:0>',
    '# redis-cli ',
    '>>> ',
    'client 1> ',
    '[A] 127.0.0.1:6379> ',
    '❯ redis-cli ',
    '➜  app git:(main) ✗ redis-cli -p 6380 ',
    String.raw`PS C:\Redis> .\redis-cli.exe `,
    '(venv) me@host app % docker compose exec redis keydb-cli ',
  ])('reads the command after %j', (prompt) => {
    const text = `${prompt}ZADD jobs 10 "a b"\r\n(integer) 1\r\n`;
    const command = ['ZADD', 'jobs', '10', 'a b'];
    expect(readLines(text)).toEqual({ commands: [command], rest: '' });
    expect(parseInput(text).paste.replies).toMatchObject([{ command }]);
  });

  test.each([
    ["-- redis-cli --eval it's.lua\r\nlocal n = redis.call('ZCARD', KEYS[2])\r\nreturn n .. ARGV[1]", '"0arg1"'],
    ['```lua\nif redis.call("EXISTS", KEYS[1]) == 0 then\n  return #"a\\n"\nend\n```', '(integer) 2'],
    ["return redis.call('PING')", 'PONG'],
    ['#!lua\nreturn 1', '(integer) 1'],
  ])('recognises Lua and wraps it in EVAL: %j', (text, output) => {
    const { commands, rest, correction } = readLines(text);
    expect([commands, rest]).toEqual([[], text]);
    expect(play(correction!.text)).toMatchObject([{ output }]);
    expect(diagnoseText(text).headline).toContain('Lua script');
  });

  test.each([
    ['redis-cli --eval claim.lua jobs , 17', 'EVAL "your script" 1 jobs 17.'],
    ['redis-cli EVAL "$(cat claim.lua)" 0', 'no shell'],
    ['redis-cli ZADD jobs $NOW a', 'no shell'],
    ["ZADD jobs 1 a\nreturn redis.call('ZCARD', KEYS[1])", 'Line 2 has Lua'],
    ['EVAL "return redis.call("PING")" 0', 'Line 1 has Lua'],
  ])('says why it can’t run %j', (text, problem) => {
    expect(readLines(text)).toEqual({ commands: [], rest: text, problem: expect.stringContaining(problem) });
  });

  test.each([
    ['ZADD z 1 “it’s – due”', 'a curly quote (“)', 'ZADD z 1 "it’s – due"'],
    ['ZCOUNT z –inf −1', 'a dash (–)', 'ZCOUNT z -inf -1'],
    ['PING\nZCARD\u00A0z', 'Line 2 has a no-break space', 'PING\nZCARD z'],
    ['ZCARD z\u200B', 'an invisible character', 'ZCARD z'],
    ['redis-cli –p 6380 —raw PING', 'a dash', 'redis-cli -p 6380 --raw PING'],
    [
      'EVAL “local a = 1\nreturn redis.call(‘PING’)” 0',
      'a curly quote',
      `EVAL "local a = 1\nreturn redis.call('PING')" 0`,
    ],
  ])('names the typographic character in %j and offers a correction', (text, name, corrected) => {
    expect(readLines(text)).toMatchObject({
      commands: [],
      rest: text,
      problem: expect.stringContaining(name),
      correction: { text: corrected },
    });
  });

  test.each([
    'SET a "“b” –1\u00A0"',
    'SET a it’s',
    'SET a 9–5',
    'SET tool redis-cli',
    "redis-cli SET a '$b'",
    'echo "SET a b" | redis-cli',
  ])('runs %j as it is', (text) => expect(play(text)).toMatchObject([{ output: 'OK' }]));
});
