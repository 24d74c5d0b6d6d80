import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SEED } from '#tests/helpers/seed.ts';
import { parseInput } from '../../parse/input.ts';
import { exchange } from '../../testing/diagnose-text.ts';
import {
  CURRENT_SNAPSHOT_TEXT,
  PRIVATE_SAMPLES,
  SAMPLES,
  shareEverything,
  shareText,
  SNAPSHOT_TEXT,
} from '../../testing/share-text.ts';
import { orderedAliases } from './aliases.ts';

const WORD = 'quokka';
const CARD = '4111111111111111';
const SECRETS = [WORD, 'wombat@example.com', CARD];
const PLANTS_PER_SAMPLE = 8;
const LEAK = /quokka|wombat|4[,.]?111,?111/i;

/** The only positions that keep a word: the name in `bull:NAME:`, and either half of a proven queue’s `PREFIX:NAME`. */
function isKeptName(text: string): boolean {
  const isProven = /:(?:prioritized|stalled-check|waiting-children)/.test(text);
  return (
    /\b(?:bull|bullmq|emq)\}?:[\w{-]*quokka[\w}-]*:|\{(?:.*,)?queue(?:_name)?="[\w-]*quokka/.test(text) ||
    (isProven && /quokka[\w}-]*(?::[\w{}-]+)?:(?:prioritized|stalled-check|waiting-children)/.test(text))
  );
}

/** Returns the text once for each match, with that match replaced. */
function plant(text: string, positions: RegExp, secret: string): string[] {
  return Array.from(
    text.matchAll(positions),
    ({ index, 0: token }) => text.slice(0, index) + secret + text.slice(index + token.length),
  );
}

describe('planted secrets', () => {
  test.each(SAMPLES)('are removed from sampled tokens of $name', async ({ text }) => {
    const variants = SECRETS.flatMap((secret) => plant(text, /\w+/g, secret));
    const size = Math.min(variants.length, PLANTS_PER_SAMPLE);
    const [chosen] = await fc.sample(fc.noBias(fc.subarray(variants, { minLength: size, maxLength: size })), {
      seed: SEED + text.length,
      numRuns: 1,
    });
    const copies = new Set<string>();
    for (const planted of chosen!) {
      const copy = await shareText(planted, 'paste', true);
      // The other outputs come from the same data, so they are checked once for each distinct copy.
      if (copies.has(copy) || isKeptName(planted)) continue;
      copies.add(copy);
      expect(await shareEverything(planted, true), planted).not.toMatch(LEAK);
    }
  });

  test.each([
    [1, SNAPSHOT_TEXT],
    [2, CURRENT_SNAPSHOT_TEXT],
  ])('are removed from every string and number of a version %i snapshot', { timeout: 120_000 }, async (_, stored) => {
    const text = stored
      .replace('"cluster"', '"replicaLink":"up","cluster"')
      .replace(
        '"errors":{}',
        '"errors":[{"command":"HMGET","wrongType":"emq:mail:7"}],"scan":{"queues":["bull:sms"],"truncated":false}',
      );
    expect(parseInput(text).snapshots).toHaveLength(1);
    for (const planted of SECRETS.flatMap((secret) => plant(text, /\w+/g, secret))) {
      const isName = /"queue":"(?:emq:quokka|quokka:mail)"/.test(planted);
      expect(LEAK.test(await shareEverything(planted, true)), planted).toBe(isName);
    }
  });

  test('are removed when inserted anywhere in joined fixtures', async () => {
    const sample = fc.constantFrom(...SAMPLES.map(({ text }) => text));
    await fc.assert(
      fc.property(sample, sample, fc.nat(), fc.constantFrom(...SECRETS), async (first, second, offset, secret) => {
        const text = `${first}\n${second}`;
        const at = offset % text.length;
        expect(await shareEverything(`${text.slice(0, at)} ${secret} ${text.slice(at)}`, true)).not.toMatch(LEAK);
      }),
      { numRuns: 300 },
    );
  });
});

test('removes a card number that a comma joins to the next cell', async () => {
  expect(await shareEverything(`ann,12,400\n${CARD},900\ncat,800`, true)).not.toMatch(LEAK);
});

test.each([
  '4242424242424242',
  CARD,
  '5555555555554444',
  '6011111111111117',
  '378282246310005',
  '2223003122003222',
  '4000056655665556',
])('removes the card number %s when its score has a fraction', async (card) => {
  for (const fraction of ['', '.01', '.25', '.5', '.75', '.99']) {
    const text = exchange('ZRANGE cards 0 -1 WITHSCORES', ['ann', card + fraction]);
    expect((await shareEverything(text, true)).replaceAll(/\D/g, ''), fraction).not.toContain(card.slice(0, 12));
  }
});

test.each(PRIVATE_SAMPLES)('removes the private value in $name', async ({ text }) => {
  const shared = await shareEverything(text, true);
  expect(shared).toContain('bull:');
  expect(shared).not.toMatch(/ada|example|41111|hunter2/);
});

test.each([
  ['bull:mail:wait', 'bull:mail:wait'],
  ['bull:{mail}:wait', 'bull:{mail}:wait'],
  ['shop:mail:prioritized', 'shop:mail:prioritized'],
  ['user:ada:active', 'prefix-1:queue-1:active'],
  ['bull:customer-4711:wait', 'bull:queue-1:wait'],
  ['bull:mail:7:dependencies', 'bull:key-1:key-2:dependencies'],
  ['bull:mail:ada:failed', 'bull:prefix-1:queue-1:failed'],
])('shares the key %s as %s', async (key, expected) => {
  expect(await shareText(exchange(`ZCARD ${key}`, 1), 'paste', true)).toContain(` ${expected}\n`);
});

test.each(['delay', 'attempts', 'prevMillis', 'jobId'])('removes a private value in the option %s', async (name) => {
  for (const secret of SECRETS) {
    const fields = ['opts', JSON.stringify({ [name]: secret }), 'stacktrace', JSON.stringify([secret])];
    expect(await shareEverything(exchange('HGETALL bull:mail:7', fields), true)).not.toMatch(LEAK);
  }
});

test('gives an id the same alias everywhere, and drops unrelated commands', async () => {
  const text = [
    exchange('ZRANGE bull:mail:repeat 0 -1 WITHSCORES', ['digest', '1706648460000']),
    exchange('GET bull:mail:repeat:digest:1706648460000:lock', 'abc'),
    exchange('GET session:7', '5'),
    exchange('PUBLISH news 5', 1),
  ].join('');
  expect(await shareText(text, 'paste', true)).toMatch(/"job-1".*repeat:job-1:1706648460000:lock\n"\(removed\)"$/s);
});

test('aliases preserve both lexicographic and numeric order', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat().map(String)), fc.array(fc.string()), (numbers, words) => {
      const ids = [...new Set([...numbers, ...words])].toSorted();
      const aliases = orderedAliases(ids, { keepNumbers: true, hasScheduledJobs: true });
      const byText = ids.map((id) => aliases.get(id));
      const byValue = numbers.toSorted((a, b) => Number(a) - Number(b)).map((id) => Number(aliases.get(id)));
      expect(byText).toEqual([...new Set(byText)].toSorted());
      expect(byValue).toEqual([...new Set(byValue)].toSorted((a, b) => a - b));
    }),
  );
});
