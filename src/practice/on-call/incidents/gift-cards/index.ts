import { formatDuration, HOUR, MINUTE } from '#lib/time.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { expectNoJobs } from '../../failure/subject.ts';
import { type Incident } from '../../incident.ts';
import harness from './shop.js?raw';
import starter from './webhook.js?raw';

interface Report {
  /** Times are in Unix ms. */
  readonly orders: readonly { readonly order: string; readonly paidAt: number; readonly issued: readonly number[] }[];
  /** Keys, other than streams, that mention an old order after two days and ten new orders. */
  readonly leftovers: readonly { readonly key: string; readonly order: string }[];
}

const RULES = {
  once: 'No order that is paid after your deploy may get a second card, however busy the shop is. The provider can repeat a call for up to an hour.',
  onTime: 'Each order that is paid after your deploy must get its card within a minute.',
  cleanUp:
    'Memory is short, so after two days and ten new orders, no key except the `events` stream may still mention an old order.',
};

export const incident: Incident<Report> = {
  queue: 'bull:cards',
  startTime: Date.UTC(2024, 1, 14, 10),
  calledAt: 5 * MINUTE,
  duration: 50 * HOUR,
  list: 'calls',
  program: 'producer',
  cause: 'The order was added twice, and its first job had been deleted in between.',
  wrongCauses: [
    {
      text: 'The order was added twice with different job ids, so BullMQ saw no duplicate.',
      feedback: 'Each job’s id is its order number, and the `events` stream shows no other id for `order-502`.',
    },
    {
      text: 'The handler threw an error after it had issued the card, and it was retried.',
      feedback: 'The hash of `order-502` has `atm` (attempts made) set to 1, and no `failedReason`.',
    },
    {
      text: 'The worker lost its lock partway through, and the stalled job ran again.',
      feedback: 'There is no `stalled` event, and the hash of `order-502` has no `stc` (times stalled) field.',
    },
    {
      text: 'The order was added twice, and its deduplication key had expired in between.',
      feedback:
        'The `opts` of `order-502` have no `deduplication`, so there was no such key. A repeat of `order-503` was ignored because of its id, with a `duplicated` event.',
    },
  ],
  evidence: [
    {
      command: 'XRANGE bull:cards:events - + COUNT 9',
      meaning: '`order-502` was added and completed at the time of the first card.',
    },
    {
      command: 'HMGET bull:cards:order-502 timestamp atm opts',
      meaning:
        'But the job that now has that id was added a minute later, and it ran only once. So it is a second job, and its `opts` say to keep just three completed jobs.',
    },
    {
      command: 'ZRANGE bull:cards:completed 0 -1',
      meaning:
        'Only the last three are left. Orders 503 to 505 pushed the first `order-502` out, which made its id free again.',
    },
  ],
  reading: [
    { path: '/production/memory/#set-a-retention-limit', title: 'Set a retention limit' },
    { path: '/field-notes/deduplication/', title: 'How to prevent duplicate jobs' },
  ],
  rules: Object.values(RULES),
  exercise: {
    title: 'A job id only blocks duplicates while the job exists',
    symptom:
      'The provider called the webhook again a minute later. By then, three newer jobs had completed, so `removeOnComplete` had deleted the first job and freed its id.',
    goal: 'Issue one card for each order, even when the provider repeats its call, and don’t keep old orders in Redis forever.',
    hints: [
      'How long three jobs last depends on how busy the shop is, and the same is true of any other count. The provider’s limit is a time.',
      '`removeOnComplete` also accepts an `age` in seconds. Alternatively, `deduplication` takes an `id` and a `ttl` in milliseconds.',
    ],
    starter: { name: 'webhook.js', source: starter },
    solution: patch(starter, [
      '    jobId: order,\n',
      '    jobId: order,\n    deduplication: { id: order, ttl: 24 * 60 * 60 * 1000 },\n',
    ]),
    explanation:
      'Redis has to remember an order for as long as its call can be repeated, however busy the shop is. A deduplication key with a `ttl` does that, and so does keeping completed jobs by `age`, although BullMQ only removes those when another job completes. `queue.clean()` frees both job ids and deduplication keys, so any clean-up needs a grace period of more than an hour. Neither method stops a retry or a stall from running the handler twice, so issuing a card should be idempotent too.',
    harness: { name: 'shop.js', source: harness },
    coverage:
      'We crashed your code after its writes, and sent 1,100 orders in one millisecond between some calls and their repeats. A limit on the count that is higher than that would pass here and fail on a busier day. We didn’t repeat a call from before your deploy.',
    judge: ({ orders, leftovers }) => [
      expectNoJobs(
        RULES.once,
        orders.filter(({ issued }) => issued.length > 1),
        'No order got a second card.',
        ({ order, issued }, count) =>
          `${count} of ${orders.length} orders got a second card. For \`${order}\`, it came ${formatDuration(issued[1]! - issued[0]!, 'coarse')} after the first.`,
        ({ order }) => ({ name: order }),
      ),
      expectNoJobs(
        RULES.onTime,
        orders.filter(({ paidAt, issued: [at = Infinity] }) => at > paidAt + MINUTE),
        `All ${orders.length.toLocaleString('en')} orders got a card within a minute.`,
        ({ order }) => `\`${order}\` did not get a card within a minute.`,
        ({ order, paidAt }) => ({ name: order, at: paidAt + MINUTE }),
      ),
      expectNoJobs(
        RULES.cleanUp,
        leftovers,
        'Old orders were cleaned up.',
        ({ key, order }) => `After two days and ten new orders, \`${key}\` still mentioned \`${order}\`.`,
        ({ order }) => ({ name: order }),
      ),
    ],
  },
};
