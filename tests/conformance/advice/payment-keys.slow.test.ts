/** The lesson's payment handler, against a mock service that replays its replies and forgets keys after a day. */
import { UnrecoverableError } from 'bullmq';
import { describe, expect, test } from 'vitest';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { DAY } from '#lib/time.ts';
import { loadFunction, runCode } from '../../helpers/recipe.ts';

const SOURCE = readMarkedExample('retry-a-payment')!;

/** The mock service that an example defines: its `charges` and its lookup. */
function loadLookup(source: string) {
  const [code] = /^const charges = .+?^const isPaidOrPending = .+?;$/ms.exec(source)!;
  return runCode(`${code} return { charges, isPaidOrPending };`, {});
}

/** One order, with a row for its deposit and another for its balance. */
function openShop(source = SOURCE) {
  const declines = { deposit: 0, balance: 0 };
  const replies = new Map<string, { declined: boolean; expires: number }>();
  const shop = {
    now: 0,
    card: 'valid',
    losesReplies: false,
    declines,
    /** The reference of each charge that wasn't declined. */
    charges: [] as string[],
    pay: (id: string) => handler({ data: { id } }),
  };
  const handler = loadFunction(source, 'handler', {
    UnrecoverableError,
    loadPayment: async (id) => ({ id, declines: declines[id] }),
    saveDeclines: async (id, count) => (declines[id] = count),
    isPaidOrPending: async (reference) => shop.charges.includes(reference),
    async charge({ reference, key }) {
      if ((replies.get(key)?.expires ?? 0) <= shop.now) {
        const declined = shop.card !== 'valid';
        replies.set(key, { declined, expires: shop.now + DAY });
        if (!declined) shop.charges.push(reference);
      }
      if (shop.losesReplies) throw new Error('timed out');
      return replies.get(key);
    },
  });
  return shop;
}

type Shop = ReturnType<typeof openShop>;

async function trySecondCard(shop: Shop): Promise<void> {
  shop.card = 'expired';
  await expect(shop.pay('deposit')).rejects.toThrow(UnrecoverableError);
  shop.card = 'valid';
  await Promise.allSettled([shop.pay('deposit')]);
}

async function crashAndRetryLate(shop: Shop): Promise<void> {
  shop.losesReplies = true;
  await expect(shop.pay('deposit')).rejects.toThrow('timed out');
  shop.losesReplies = false;
  shop.now += 2 * DAY;
  await shop.pay('deposit');
}

async function payInTwoParts(shop: Shop): Promise<void> {
  for (const id of ['deposit', 'balance', 'deposit', 'balance']) await shop.pay(id);
}

const overlap = (shop: Shop) => Promise.all([shop.pay('deposit'), shop.pay('deposit')]);

test.each([
  {
    story: 'a second card after a decline',
    follow: trySecondCard,
    charges: ['deposit'],
    needs: 'the number in its key',
    edit: ['-${declines}', ''],
    otherwise: [],
  },
  {
    story: 'a late retry after a crash',
    follow: crashAndRetryLate,
    charges: ['deposit'],
    needs: 'its lookup',
    edit: ['await isPaidOrPending(id)', 'false'],
    otherwise: ['deposit', 'deposit'],
  },
  {
    story: 'a deposit and then a balance',
    follow: payInTwoParts,
    charges: ['deposit', 'balance'],
    needs: 'an id for each payment',
    edit: ['${id}-', 'order-42-'],
    otherwise: ['deposit'],
  },
  {
    story: 'two runs that overlap',
    follow: overlap,
    charges: ['deposit'],
    needs: 'the same key on every run',
    edit: ['reference: id, key', 'reference: id, key: Symbol()'],
    otherwise: ['deposit', 'deposit'],
  },
])('charges each payment once for $story, but only with $needs', async ({ follow, charges, edit, otherwise }) => {
  const [shop, edited] = [openShop(), openShop(SOURCE.replace(edit[0], edit[1]))];
  await follow(shop);
  await follow(edited);
  expect(shop.charges).toEqual(charges);
  expect(edited.charges).toEqual(otherwise);
});

test('counts a decline once when two runs that overlap both see it', async () => {
  const shop = openShop();
  shop.card = 'expired';
  const declined = { reason: expect.any(UnrecoverableError) };
  expect(await Promise.allSettled([shop.pay('deposit'), shop.pay('deposit')])).toMatchObject([declined, declined]);
  expect(shop.declines.deposit).toBe(1);
});

describe.each(['retry-a-payment', 'fix-idempotent-job'])('the lookup in %s', (example) => {
  test.each([
    ['succeeded', true],
    ['pending', true],
    ['declined', false],
  ])('answers a charge whose status is %s with %s, and ignores it for other payments', async (status, expected) => {
    const { charges, isPaidOrPending } = await loadLookup(readMarkedExample(example)!);
    charges.set('a forgotten key', { reference: 'deposit', status });
    expect([await isPaidOrPending('deposit'), await isPaidOrPending('balance')]).toEqual([expected, false]);
  });
});
