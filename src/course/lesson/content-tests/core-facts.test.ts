/** What a reader must meet without opening “Going deeper”, in the one lesson that each fact belongs to. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { SCRIPT_CARDS } from '../script-card/catalogue.ts';
import { traceCard } from '../script-card/trace-card.ts';

const FACTS = {
  basics: ['`emq:{queue}:…`', 'scripts are the queue’s protocol', 'ports that protocol', 'lexicographic order'],
  'r4/index': [
    'Unix timestamp',
    '`-inf`',
    '0 0 WITHSCORES',
    'a maximum',
    'due time in the future',
    'job queue for Elixir',
  ],
  'r4-01/score-is-the-fire-time': [
    'addDelayedJob-6',
    'getDelayedScore',
    'fire-time</Term>',
    '12 bits',
    'delayedTimestamp * 0x1000',
    'emq:{queue}:delayed',
    'EchoMQ.Keys.delayed/1',
  ],
  'r4-01/zrangebyscore-promotion': [
    'LIMIT 0 10',
    'the first gets 1 and the rest get 0',
    'don’t need a lock',
    'round trip',
    'each sweep to 1,000',
    '`wait` list (or to `prioritized`',
    'promoteDelayedJobs',
    'EchoMQ.Scripts.promote/3',
    '(timestamp + 1) × 0x1000 − 1',
  ],
  'r4-01/sleep-until-the-head': ['getNextDelayedTimestamp', 'nextTimestamp / 0x1000', 'exact millisecond'],
  'r4-01/sweep-on-the-workers-path': [
    'no separate poller',
    'can’t call `promoteDelayedJobs` directly',
    'moveToActive-11',
    'moveToFinished-14',
    'retryJob-11',
  ],
  'r4-01/promote-one-by-name': [
    'promote-9',
    '(`KEYS[1]`) is `delayed`',
    '(`KEYS[2]`) is `wait`',
    'EchoMQ.Scripts.promote/3',
    'can lose the job',
  ],
  'r4-03/index': [
    'composite key',
    'priority × 2<sup>32</sup> + arrival number',
    'one set holds every tier',
    'E4 · Groups',
  ],
  'r4-03/packing-two-keys': [
    'low 32',
    '53 bits',
    'ZRANGEBYLEX',
    'autocomplete, hierarchical keys or a time series',
    'ZADD hybrid',
  ],
  'r4-03/fifo-within-a-tier': [
    '`INCR` is atomic',
    'One counter serves the whole queue',
    'same millisecond',
    'logical clock',
    'addPrioritizedJob-9',
    'getPriorityScore',
    '0x100000000',
    'emq:{queue}:pc',
    'EchoMQ.Keys.pc/1',
    'EchoMQ.Scripts.add_prioritized_job/4',
    'KEYS[9]',
  ],
  'r4-03/zpopmin': [
    'oldest job at the most urgent priority',
    'one atomic command',
    '`LPUSH`',
    'moveToActive-11',
    'emq:{queue}:prioritized',
    'EchoMQ.Keys.prioritized/1',
  ],
  'production/at-least-once': ['in one script', '“done” flag', 'job.stalledCounter', 'job.attemptsMade', 'job.id'],
};

/** The labels and lines of the lesson's script card, if it has one. */
async function readCard(mdx) {
  const card = SCRIPT_CARDS.get(/<ScriptCard\s[^>]*name="([^"]+)"/.exec(mdx)?.[1]);
  if (!card) return [];
  const { excerpts } = await traceCard(card);
  const lines = excerpts.flatMap((excerpt) => [excerpt.function, ...excerpt.statements.map(({ code }) => code)]);
  return [card.file, card.echomq, card.difference, ...lines];
}

describe.each(Object.entries(FACTS))('%s', (lesson, facts) => {
  const mdx = readFileSync(`content/${lesson}.mdx`, 'utf8');
  const openText = mdx.slice(mdx.indexOf('<Hero>')).replaceAll(/<Deeper\b.*?<\/Deeper>/gs, '');

  test('states its key facts in open text or on its script card', async () => {
    const visible = [openText, ...(await readCard(openText))].join('\n');
    expect(facts.filter((fact) => !visible.includes(fact))).toEqual([]);
  });

  test('keeps “In your code” and any script card open', () => {
    expect(openText).toContain('## In your code');
    expect(openText.includes('<ScriptCard')).toBe(mdx.includes('<ScriptCard'));
  });
});
