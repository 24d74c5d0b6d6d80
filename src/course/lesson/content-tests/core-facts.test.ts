/** What a reader of the core path must meet without opening “Going deeper”. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

const FACTS = {
  basics: ['`emq:{queue}:…`', 'scripts are the queue’s protocol', 'ports that protocol', 'lexicographic order'],
  'r4/index': [
    'Unix timestamp',
    '`-inf`',
    '0 0 WITHSCORES',
    'a maximum',
    'due time in the future',
    'addDelayedJob-6',
    'getDelayedScore',
    'fire-time_',
    '12 bits',
    'getNextDelayedTimestamp',
    'exact millisecond',
    'EchoMQ.Keys.delayed/1',
    'EchoMQ.Keys.prioritized/1',
  ],
  'r4-01/zrangebyscore-promotion': [
    'LIMIT 0 10',
    'the first gets 1 and the rest get 0',
    'don’t need a lock',
    'round trip',
    'each sweep to 1,000',
    '`wait` list (or to `prioritized`',
    '`promoteDelayedJobs`',
    '(timestamp + 1) × 0x1000 − 1',
    'no separate poller',
    '`moveToActive-11`',
    'moveToFinished-14',
    'retryJob-11',
    'promote-9',
    'EchoMQ.Scripts.promote/3',
  ],
  'r4-03/index': [
    'composite key',
    'priority × 2<sup>32</sup> + arrival number',
    'low 32',
    '53 bits',
    'ZRANGEBYLEX',
    'autocomplete, hierarchical keys or a time series',
    'ZADD hybrid',
    'one set holds every tier',
    'emq:{queue}:prioritized',
    'E4 · Groups',
  ],
  'r4-03/fifo-within-a-tier': [
    '`INCR` is atomic',
    'One counter serves the whole queue',
    'same millisecond',
    'logical clock',
    '`addPrioritizedJob-9`',
    '`getPriorityScore`',
    '0x100000000',
    'emq:{queue}:pc',
    'EchoMQ.Keys.pc/1',
    'EchoMQ.Scripts.add_prioritized_job/4',
    'KEYS[9]',
  ],
  'r4-03/zpopmin': ['oldest job at the most urgent priority', 'one atomic command', '`LPUSH`', '`moveToActive-11`'],
  'production/at-least-once': ['in one script', '“done” flag', 'job.stalledCounter', 'job.attemptsMade', 'job.id'],
};

describe.each(Object.entries(FACTS))('%s', (lesson, facts) => {
  const mdx = readFileSync(`content/${lesson}.mdx`, 'utf8');
  const openText = mdx.slice(mdx.indexOf('<Hero>')).replaceAll(/<Deeper\b.*?<\/Deeper>/gs, '');

  test('states its key facts in open text', () => {
    expect(facts.filter((fact) => !openText.includes(fact))).toEqual([]);
  });

  test.each(['## In your code', '## Inside BullMQ'])('keeps “%s” open', (heading) => {
    expect(openText).toContain(heading);
  });
});
