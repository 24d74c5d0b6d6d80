import { describe, expect, test } from 'vitest';
import { delayedScore, prioritizedScore } from '#engine/queue/scores.ts';
import { diagnoseText, NOW } from '../../testing/diagnose-text.ts';

const empty = (command: string): string => `> ${command} 0 -1\n(empty array)\n`;
const delayed = (ms: number): string =>
  `> ZRANGE emq:mail:delayed 0 -1 WITHSCORES\n1) "a"\n2) "${delayedScore(ms, undefined)}"\n`;
const noJobs = empty('LRANGE emq:mail:wait') + empty('ZRANGE emq:mail:prioritized');
const meta = '> HMGET emq:mail:meta paused concurrency\n1) (nil)\n2) (nil)\n';
const seen = (command: string): string => `1706648460.1 [0 127.0.0.1:5000] ${command}\n`;
const IDLE =
  '> LLEN emq:mail:wait\n(integer) 0\n> ZCARD emq:mail:prioritized\n(integer) 0\n> HGET emq:mail:meta paused\n(nil)\n';
const WAIT = '> LRANGE emq:mail:wait 0 -1\n1) "19"\n2) "18"\n';
const inTenMinutes = delayedScore(NOW + 600_000, undefined);

describe('verdicts', () => {
  test.each([
    ['paused', '> HEXISTS emq:mail:meta paused\n(integer) 1', 'The queue is paused.'],
    [
      'at the concurrency limit',
      '> HMGET emq:mail:meta paused concurrency\n1) (nil)\n2) "3"\n> LLEN emq:mail:active\n(integer) 3',
      'global concurrency limit',
    ],
    ['nothing due', meta + noJobs + delayed(NOW + 90_000), '`a` is due in 1 min 30 s'],
    ['a due job', meta + noJobs + delayed(NOW - 5000) + '> HGET emq:mail:a priority\n"0"', '`a` is next in line'],
    ['only the newest jobs', `${meta}> LRANGE emq:mail:wait 0 1\n1) "c"\n2) "b"`, 'doesn’t show which is next'],
  ])('%s', (_, text, expected) => {
    expect(diagnoseText(text).headline).toContain(expected);
  });
});

describe('writes after a listing', () => {
  test.each([
    ['LREM', `${WAIT}> LREM emq:mail:wait 1 18\n(integer) 1`, 'The job `19` is next in line.'],
    [
      'LREM of the only known end',
      '> LRANGE emq:mail:wait 0 1\n1) "19"\n2) "18"\n> LINDEX emq:mail:wait -1\n"5"\n> LREM emq:mail:wait 1 5\n(integer) 1',
      'doesn’t show which is next',
    ],
    ['RPOP', `${WAIT}> RPOP emq:mail:wait\n"18"`, 'The job `19` is next in line.'],
    [
      'RPOP and then LPUSH',
      '> LRANGE emq:mail:wait 0 -1\n1) "18"\n> RPOP emq:mail:wait\n"18"\n> LPUSH emq:mail:wait 7\n(integer) 1',
      'The job `7` is next in line.',
    ],
    [
      'RPOP of the last job',
      `${IDLE}> LLEN emq:mail:wait\n(integer) 1\n> RPOP emq:mail:wait\n"18"`,
      'no jobs that are ready',
    ],
    ['RPUSH', `${WAIT}> RPUSH emq:mail:wait 7\n(integer) 3`, 'The job `7` is next in line.'],
    [
      'LPUSH to an empty list',
      '> LRANGE emq:mail:wait 0 -1\n(empty array)\n> LPUSH emq:mail:wait 7\n(integer) 1',
      'The job `7` is next in line.',
    ],
    [
      'HDEL of the paused flag',
      `${WAIT}> HGETALL emq:mail:meta\n1) "paused"\n2) "1"\n> HDEL emq:mail:meta paused\n(integer) 1`,
      'The job `18` is next in line.',
    ],
    [
      'ZPOPMIN',
      '> ZRANGE emq:mail:prioritized 0 -1 WITHSCORES\n1) "85"\n2) "4294967303"\n3) "86"\n4) "4294967304"\n> ZPOPMIN emq:mail:prioritized\n1) "85"\n2) "4294967303"',
      '`86` is first in line',
    ],
    [
      'RENAME',
      '> LRANGE emq:mail:paused 0 -1\n1) "19"\n> RENAME emq:mail:paused emq:mail:wait\nOK',
      'doesn’t show which is next',
    ],
  ])('%s', (_, text, expected) => {
    expect(diagnoseText(text).headline).toContain(expected);
  });
});

describe('less common commands', () => {
  test.each([
    ['a JSON null', `$ redis-cli --json HGET emq:mail:meta paused\nnull\n${WAIT}`, 'The job `18` is next in line.'],
    ['HSCAN', `> HSCAN emq:mail:meta 0\n1) "0"\n2) 1) "paused"\n   2) "1"\n${WAIT}`, 'The queue is paused.'],
    ['ZCOUNT', `${IDLE}> ZCOUNT emq:mail:delayed -inf +inf\n(integer) 0`, 'no jobs that are ready'],
    ['an empty range', `${IDLE}> ZRANGEBYSCORE emq:mail:delayed -inf +inf\n(empty array)`, 'no jobs that are ready'],
    ['ZSCORE', `${IDLE}> ZSCORE emq:mail:delayed 17\n"${inTenMinutes}"`, 'The job `17` is due in 10 min.'],
    [
      'the tail of a long set',
      `${IDLE}> ZCARD emq:mail:delayed\n(integer) 412\n> ZRANGE emq:mail:delayed -1 -1 WITHSCORES\n1) "812"\n2) "${inTenMinutes}"`,
      '412 delayed jobs',
    ],
    [
      'BullMQ Pro groups',
      `${IDLE}> KEYS emq:mail:*\n1) "emq:mail:groups:acme"\n2) "emq:mail:meta"`,
      'no jobs that are ready',
    ],
    [
      'Bull’s pause key',
      `> KEYS emq:mail:*\n1) "emq:mail:wait"\n2) "emq:mail:meta-paused"\n${WAIT}`,
      'The queue is paused.',
    ],
    [
      'a failed job',
      '> ZREVRANGE emq:mail:failed 0 0 WITHSCORES\n1) "44"\n2) "1706648460000"\n> HGET emq:mail:44 failedReason\n"refused"',
      '`44` failed at 2024-01-30T21:01',
    ],
    [
      'a parent job',
      '> HGETALL emq:mail:p1\n1) "timestamp"\n2) "1706648460000"\n3) "delay"\n4) "0"\n> ZSCORE emq:mail:waiting-children p1\n"1706648460000"',
      'waiting for its children',
    ],
    [
      'a started job',
      '> HMGET emq:mail:42 timestamp delay processedOn finishedOn\n1) "1706648460000"\n2) "0"\n3) "1706648520000"\n4) (nil)',
      '`42` last started at 2024-01-30T21:02',
    ],
    ['a partial hash', '> HMGET emq:mail:42 timestamp delay\n1) "1706648460000"\n2) "0"', '`42` was added at'],
    [
      'redis6-cli',
      '$ redis6-cli -h cache lrange emq:mail:wait 0 -1\n1) "19"\n2) "18"',
      'The job `18` is next in line.',
    ],
    [
      'a wrapped command',
      `redis-master.queues.svc.cluster.local:6379> ZRANGE emq:transactional-mail-eu:de\nlayed 0 9 WITHSCORES\n1) "811"\n2) "${inTenMinutes}"`,
      'The job `811` is due in 10 min.',
    ],
    [
      'watch output',
      `Every 2.0s: redis-cli zrange emq:mail:delayed 0 3 w...  web-1: Mon Dec 21 07:00:00 2026\n\n811\n${inTenMinutes}`,
      'The job `811` is due in 10 min.',
    ],
  ])('%s', (_, text, expected) => {
    expect(diagnoseText(text).headline).toContain(expected);
  });
});

describe('truncated output', () => {
  test.each([
    ['wc', '$ redis-cli lrange emq:mail:wait 0 -1 | wc -l\n1532', '1532 doesn’t look like'],
    ['head of a list', '$ redis-cli lrange emq:mail:wait 0 -1 | head -2\n19\n18', 'doesn’t show which is next'],
    ['tail of a list', '$ redis-cli lrange emq:mail:wait 0 -1 | tail -2\n19\n18', 'The job `18` is next in line.'],
    ['head of a hash', `${WAIT}$ redis-cli hgetall emq:mail:meta | head -2\npaused\n1`, 'The queue is paused.'],
    ['grep on a list', '$ redis-cli lrange emq:mail:wait 0 -1 | grep 1\n19\n18', 'doesn’t show which is next'],
    ['an ellipsis', '> LRANGE emq:mail:wait 0 -1\n1) "19"\n2) "18"\n...', 'doesn’t show which is next'],
    [
      'head of a set',
      `$ redis-cli zrange emq:mail:delayed 0 -1 withscores | head -2\n17\n${inTenMinutes}`,
      'The job `17` is due in 10 min.',
    ],
    [
      'grep on keys',
      `${WAIT}$ redis-cli keys 'emq:mail:*' | grep delayed\nemq:mail:delayed`,
      'The job `18` is next in line.',
    ],
  ])('%s', (_, text, expected) => {
    expect(diagnoseText(text).headline).toContain(expected);
  });
});

describe('easily misread input', () => {
  test.each([
    [
      'paused: false',
      '{ concurrency: 5, max: 100, paused: false }\n{ waiting: 0, active: 1, delayed: 0, prioritized: 0 }',
      'has 1 active job',
    ],
    [
      'ZREVRANK',
      '> ZREVRANK emq:mail:prioritized 17\n(integer) 0\n> ZCARD emq:mail:prioritized\n(integer) 12',
      'behind 11 other jobs',
    ],
    [
      'ZMSCORE with a missing member',
      `> ZMSCORE emq:mail:delayed 17 18\n1) "${inTenMinutes}"\n2) (nil)`,
      'The job `17` is due in 10 min.',
    ],
    ['a Celery list’s length', '> LLEN celery\n(integer) 50000', '50,000 waiting jobs'],
    ['only job keys', '> KEYS bull:mail:*\n1) "bull:mail:17"', 'doesn’t show the state'],
    ['a delayed count', '{ waiting: 0, delayed: 12 }', '12 delayed jobs'],
    [
      'a paused count of zero',
      '{ waiting: 0, active: 4, completed: 2, failed: 0, delayed: 0, paused: 0 }',
      '4 active and 2 completed',
    ],
    [
      'getJobSchedulers output',
      "[ { key: 'digest', name: 'digest', every: 60000, next: 1706648460000 } ]",
      'scheduler `digest` may be overdue',
    ],
    [
      'a job deleted in MONITOR output',
      seen('"HSET" "emq:mail:7" "timestamp" "1706648460000" "delay" "1000"') +
        seen('"LPUSH" "emq:mail:wait" "7"') +
        seen('"RPOPLPUSH" "emq:mail:wait" "emq:mail:active"') +
        seen('"LREM" "emq:mail:active" "-1" "7"') +
        seen('"DEL" "emq:mail:7"'),
      '`7` doesn’t exist',
    ],
    [
      'numbered questions after a reply',
      '$ docker exec redis redis-cli LRANGE emq:mail:wait 0 -1\n18\n17\n\nMy questions:\n1) why is 18 not next?\n2) is it paused?',
      'The job `17` is next in line.',
    ],
    [
      'a colon in the queue name',
      '> HGETALL emq:mail:eu:7\n1) "timestamp"\n2) "1706648460000"\n3) "delay"\n4) "0"\n> LINDEX emq:mail:eu:wait -1\n"7"',
      'The job `7` is next in line.',
    ],
    [
      'a counter named failed',
      '> KEYS *\n1) "stat:failed"\n2) "schedule"\n> ZRANGE schedule 0 -1 WITHSCORES\n1) "{}"\n2) "1706648460.5"',
      '`{}` has the earliest time',
    ],
    [
      'a Sidekiq set without scores',
      '> ZRANGE schedule 0 0\n1) "{\\"class\\":\\"Report\\",\\"jid\\":\\"a1\\"}"',
      '`Report a1` is first in the Sidekiq key',
    ],
    [
      'a Laravel list',
      '> LRANGE laravel_database_queues:high 0 -1\n1) "{\\"displayName\\":\\"Send\\",\\"uuid\\":\\"a1\\"}"\n2) "{}"',
      '`Send a1` is next in the Laravel list',
    ],
    ['a generic queue name', '> LRANGE queue:low 0 0\n1) "{}"', 'The key `queue:low` has at least 1'],
    [
      'keys missing from a second KEYS',
      '> KEYS emq:*\n1) "emq:mail:wait"\n2) "emq:mail:meta"\n> KEYS emq:*\n1) "emq:mail:meta"',
      'no jobs that are ready',
    ],
    [
      'a legacy paused list',
      '> LLEN emq:mail:wait\n(integer) 0\n> LLEN emq:mail:paused\n(integer) 532',
      'The queue is paused.',
    ],
    [
      'a paused list left after resuming',
      `${WAIT}> HMGET emq:mail:meta paused concurrency max\n1) (nil)\n2) (nil)\n3) (nil)\n> LLEN emq:mail:paused\n(integer) 3`,
      'left behind by an earlier pause',
    ],
    [
      'a limiter with no expiry',
      `${WAIT}> HGET emq:mail:meta paused\n(nil)\n> GET emq:mail:limiter\n"9007199254740991"\n> PTTL emq:mail:limiter\n(integer) -1`,
      'The job `18` is next in line.',
    ],
    [
      'a manual rate limit',
      `${WAIT}> HGETALL emq:mail:meta\n1) "version"\n2) "bullmq:6"\n> GET emq:mail:limiter\n"9007199254740991"\n> PTTL emq:mail:limiter\n(integer) 58000`,
      'rate-limited for another 58 s',
    ],
    [
      'KEYS with no waiting jobs',
      '> KEYS emq:cron:*\n1) "emq:cron:meta"\n2) "emq:cron:completed"',
      'no jobs that are ready',
    ],
    [
      'a date before the reply',
      `$ date; redis-cli zrange emq:mail:delayed 0 0 withscores\nMon Dec 21 06:30:00 UTC 2026\n17\n${inTenMinutes}`,
      '`17` is overdue',
    ],
    [
      'RESP',
      `ZRANGE emq:mail:delayed 0 -1 WITHSCORES\n*2\n$2\n17\n$16\n${inTenMinutes}`,
      'The job `17` is due in 10 min.',
    ],
    ['a table of counts', 'high       | 0\nfailed     | 12\ndefault    | 1532', 'don’t look like timestamps'],
    [
      'a custom Celery queue',
      '> LRANGE emails 0 -1\n1) "{\\"headers\\":{\\"task\\":\\"send\\",\\"id\\":\\"a1\\"},\\"properties\\":{\\"delivery_tag\\":\\"x\\"}}"',
      'next in the Celery list `emails`',
    ],
    [
      'a locked job',
      '> HMGET emq:mail:17 timestamp processedOn delay\n1) "1797834540000"\n2) "1797834550000"\n3) "0"\n> PTTL emq:mail:17:lock\n(integer) 24811',
      '`17` has been active since',
    ],
    ['an unrelated set', '> SMEMBERS colours\n1) "red"', '`colours` has at least 1'],
    [
      'packed scores under another name',
      `> ZRANGE copy 0 -1 WITHSCORES\n1) "17"\n2) "${prioritizedScore(1, 17)}"`,
      '`17` has the lowest score',
    ],
    ['a key in a variable', "> await redis.lrange(key, 0, -1)\n[ 'a', 'b' ]", 'lists 2 values'],
    [
      'a Markdown table of counts',
      '| queue | jobs |\n| --- | --- |\n| mail | 1532 |\n| sms | 12 |',
      'don’t look like timestamps',
    ],
    ['two queues', `${WAIT}> LRANGE emq:sms:wait 0 -1\n1) "9"`, 'Queue `mail`: The job `18` is next'],
  ])('%s', (_, text, expected) => {
    expect(diagnoseText(text).headline).toContain(expected);
  });
});

test.each([
  ['ZRANGE bull:mail:completed 0 -1 WITHSCORES\n1) "5"\n2) "1769806800000"', '1 completed job'],
  ['ZRANGE bull:mail:priority 0 -1 WITHSCORES\n1) "5"\n2) "1"', 'priorities in Bull'],
  ['ZRANGE bull:mail:delayed 0 -1\n1) "5"\n2) "6"', '2 delayed jobs'],
  ['SMEMBERS bull:mail:stalled\n1) "5"', 'includes healthy jobs'],
  ['GET bull:mail:pc\n"17"', 'last arrival number'],
  ['GET bull:mail:limiter\n"17"', 'may have been reached'],
  ['HMGET bull:mail:5 timestamp delay\n1) "1769806800000"\n2) "60000"', '`5` was due at 2026-01-30T21:01'],
  ['HGETALL bull:mail:5\n1) "timestamp"\n2) "1706648460000"\n3) "priority"\n4) "1"', 'probably in `prioritized`'],
  ['KEYS *\n(error) NOAUTH Authentication required.', 'requires a password'],
  ['LRANGE bull:mail:wait 0 -1\n(error) MOVED 4247 10.0.0.2:6379', 'another cluster node'],
  ['KEYS bull:mail:*\n(empty array)', 'No key in this database matches'],
  ['LLEN bull:mail:waiting\n(integer) 0', 'is called `wait`'],
  ['ZRANK bull:mail:prioritized 17\n(integer) 41', 'behind 41 other jobs'],
  ['ZRANK bull:mail:prioritized 17\n(integer) 0', '`17` is first in line'],
  ['LLEN bull:mail:wait\n(integer) 5\n> LPOS bull:mail:wait 17\n(integer) 1', 'behind 3 other jobs'],
  ['ZSCORE bull:mail:delayed 17\n(nil)', 'is not in `delayed`'],
])('explains %j', (text, expected) => {
  expect(diagnoseText(`> ${text}`).headline).toContain(expected);
});

test('uses the clock from MONITOR', () => {
  const due = delayedScore(1_706_648_520_000, undefined);
  const answer = diagnoseText(`1706648460.5 [0 lua] "ZADD" "emq:mail:delayed" "${due}" "a"`);
  expect(answer.now).toBe(1_706_648_460_500);
  expect(answer.headline).toContain('`a` is due in 59 s');
});

test.each([
  ['a log', (line: string) => `2026-11-28 09:00:00,123+01:00 ${line}`],
  ['date', (line: string, at: number) => (at === 0 ? `Sat Nov 28 08:00:00 UTC 2026\n${line}` : line)],
])('uses the clock from %s', (_, print) => {
  const text = delayed(Date.UTC(2026, 10, 28, 8, 1))
    .trim()
    .split('\n')
    .map(print)
    .join('\n');
  expect(diagnoseText(text)).toMatchObject({ now: Date.UTC(2026, 10, 28, 8), hasClock: true });
  expect(diagnoseText(text).headline).toMatch(/`a` is due in 1 min/);
  expect(diagnoseText(text.replace(/UTC|\+01:00/g, '')).now).toBe(NOW);
});
