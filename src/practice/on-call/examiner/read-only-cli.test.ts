import { describe, expect, test } from 'vitest';
import { encodeWrite } from '#engine/runtime/record/write.ts';
import type { Scene } from '../scene.ts';
import { annotate } from './annotate.ts';
import { ReadOnlyCli } from './read-only-cli.ts';

const START = Date.UTC(2024, 0, 30, 21);
const SCENE: Scene = {
  queue: 'bull:q',
  startTime: START,
  now: START + 60_000,
  logs: [],
  writes: [
    'RPUSH list a',
    'ZADD set 1 a',
    'HSET hash f v',
    'HSET bull:q:repeat:lunch every 1',
    'XADD log * event added',
    'SET brief 1 EX 5',
    'SET lock 1 EX 90',
  ]
    .map((command) => ({ at: 1000, process: 'main.js', words: command.split(' ') }))
    .map(encodeWrite),
};

describe('the read-only prompt', () => {
  test('has the keys and the clock of the end of the run', () => {
    const cli = new ReadOnlyCli(SCENE);
    expect(cli.ask('EXISTS brief').output).toBe('(integer) 0');
    expect(cli.ask('TTL lock').output).toBe('(integer) 31');
    expect(cli.ask('HGETALL hash').output).toBe('1# "f" => "v"');
    expect(cli.ask('XRANGE log - +').output).toBe(`1) ${START + 1000}-0 event=added`);
    expect(cli.ask('HGETALL list').output).toContain('WRONGTYPE');
  });

  test.each([
    ['del list'],
    ['FLUSHALL'],
    ['GETDEL lock'],
    ['EXPIRE list 0'],
    ['BLPOP list 0'],
    ['BZPOPMIN set 0'],
    ['BLMOVE list other LEFT LEFT 0'],
    ['MULTI', 'DEL list', 'EXEC'],
    [`EVAL "return redis.call('DEL', 'list')" 0`],
    [`EVAL "return redis.pcall('ZREM', 'set', 'a')" 0`],
  ])('refuses %s', (...commands) => {
    const cli = new ReadOnlyCli(SCENE);
    expect(commands.map((command) => cli.ask(command).output).at(-1)).toMatch(/READONLY \w+ is a write command/);
    expect(cli.ask('EXISTS list set lock').output).toBe('(integer) 3');
  });

  test('allows transactions, scripts and blocking commands that only read', () => {
    const cli = new ReadOnlyCli(SCENE);
    expect(['MULTI', 'LLEN list', 'EXEC'].map((command) => cli.ask(command).output).at(-1)).toBe('1) (integer) 1');
    expect(cli.ask(`EVAL "return redis.call('ZCARD', 'set')" 0`).output).toBe('(integer) 1');
    expect(cli.ask('XREAD BLOCK 0 STREAMS log $')).toMatchObject({
      output: '(nil)',
      remark: expect.stringContaining('copy of the keys'),
    });
  });

  test.each(['hgetall repeat:lunch', 'HGET q:repeat:lunch every'])('suggests the full key for %s', (command) => {
    expect(new ReadOnlyCli(SCENE).ask(command).remark).toBe('Did you mean bull:q:repeat:lunch?');
  });

  test.each(['HGETALL bull:q:repeat:lunch', 'HGETALL other', 'ZSCORE set repeat:lunch', 'ECHO repeat:lunch'])(
    'suggests no key for %s',
    (command) => {
      expect(new ReadOnlyCli(SCENE).ask(command).remark ?? '').not.toContain('Did you mean');
    },
  );

  test('stops an endless script and carries on', () => {
    const cli = new ReadOnlyCli(SCENE);
    expect(cli.ask('EVAL "while true do end" 0').output).toContain('(error)');
    expect(cli.ask('LLEN list').output).toBe('(integer) 1');
  });
});

test.each([
  ['ZRANGE q:delayed 0 -1 WITHSCORES', `2) "${START * 4096 + 1}"`, 'due Tue 30 Jan 21:00:00'],
  ['ZRANGE q:prioritized 0 -1 WITHSCORES', '2) "21474836481"', 'priority 5, arrival 1'],
  ['ZRANGE q:completed 0 -1', `1) "repeat:lunch:${START}"`, 'Tue 30 Jan 21:00:00'],
  ['TIME', `1) "${START / 1000}"`, 'Tue 30 Jan 21:00:00'],
  ['HGETALL q:1', ` 4# "timestamp" => "${START}"`, 'added Tue 30 Jan 21:00:00'],
  ['HGETALL q:1', `2# "data" => "{\\"endsAt\\":${START}}"`, 'endsAt Tue 30 Jan 21:00:00'],
  ['HGETALL q:1', '5# "delay" => "3719994"', '1 h 2 min'],
  ['HGETALL q:1', '5# "delay" => "0"', ''],
  ['HGETALL q:1', '9# "atm" => "2"', 'attempts made'],
  [
    'XRANGE q:events - +',
    `12) ${START}-0 event=delayed jobId=repeat:lunch:${START + 60_000} delay=${START + 60_000}`,
    'logged Tue 30 Jan 21:00:00, job scheduled for Tue 30 Jan 21:01:00, delayed until Tue 30 Jan 21:01:00',
  ],
  ['LLEN q:wait', '(integer) 7', ''],
  ['ECHO 99999999999999999999', '"99999999999999999999"', ''],
])('annotates %s: %s', (command, line, note) => {
  expect(annotate(command, line)).toBe(note);
});
