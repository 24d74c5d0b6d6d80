import { MINUTE } from '#lib/time.ts';
import { patch } from '#practice/exercises/exercise.ts';
import { expectNoJobs } from '../../failure/subject.ts';
import { type Incident } from '../../incident.ts';
import harness from './bank.js?raw';
import starter from './worker.js?raw';

/** Amounts are in dollars. */
interface Account {
  readonly order: number;
  readonly owed: number;
  readonly paid: number;
}

const describe = ({ order, owed, paid }: Account, count: number): string =>
  `Order ${order} was owed $${owed} and got ${paid === 0 ? 'nothing' : `$${paid}`}.` +
  (count > 1 ? ` In all, ${count} orders were ${paid > owed ? 'overpaid' : 'underpaid'}.` : '');

const RULES = {
  once: 'From now on, no refund may be paid twice. The network loses some requests and some replies, and your worker can be down for 15 minutes.',
  inFull:
    'Every refund must be paid in full. An order can have several refunds, and many can be approved in the same millisecond. Partway through, the queue is recreated and its job ids start again at 1.',
};

export const incident: Incident<readonly Account[]> = {
  queue: 'bull:refunds',
  startTime: Date.UTC(2024, 1, 5, 14),
  calledAt: 14 * MINUTE,
  duration: 90 * MINUTE,
  program: 'worker',
  cause: 'The handler threw an error after the bank had paid, and the retry paid again.',
  wrongCauses: [
    {
      text: 'The worker lost its lock after the bank had paid, and the stalled job ran again.',
      feedback:
        'A stall also repeats a job about a minute later, but it leaves a `stalled` event and an `stc` (times stalled) field in the job’s hash. Jobs 2 and 5 have neither.',
    },
    {
      text: 'Each approval was submitted twice, so there were two jobs for the same refund.',
      feedback: 'There are only five jobs, one for each order, and the `events` stream shows each being added once.',
    },
    {
      text: 'Both jobs ended up in the failed set, and someone retried them by hand later.',
      feedback:
        'The `events` stream has no `failed` event. Job 5 went from `active` to `delayed` before it started again.',
    },
    {
      text: 'The handler ran only once, and the bank processed that single request twice.',
      feedback: 'In the hashes of jobs 2 and 5, `ats` (attempts started) is 2, so the handler did run twice.',
    },
  ],
  evidence: [
    {
      command: 'ZRANGE bull:refunds:completed 0 -1',
      meaning: 'There are five jobs for five refunds, so nothing was added twice.',
    },
    {
      command: 'HGETALL bull:refunds:2',
      meaning:
        'This job made two attempts, and it has no `stc` (times stalled) field, so it never stalled. The first attempt timed out, although the logs show that the bank had paid.',
    },
  ],
  reading: [{ path: '/production/at-least-once/#why-a-job-runs-twice', title: 'At-least-once delivery' }],
  rules: Object.values(RULES),
  exercise: {
    title: 'A retry repeats a payment',
    symptom:
      'The bank paid, but its reply never arrived. The handler timed out, so BullMQ ran it again from the start a minute later.',
    goal: 'Pay every refund exactly once, even when a request to the bank or its reply is lost.',
    hints: [
      'After a timeout, the worker can’t tell whether the request or the reply was lost. Only the bank knows, so the handler has to be safe to repeat.',
      '`callBank` accepts an `idempotencyKey`. It must be the same for every attempt at one refund, and different for every other refund.',
    ],
    starter: { name: 'worker.js', source: starter },
    solution: patch(
      starter,
      ['{ order, dollars } = job.data', '{ refundId, order, dollars } = job.data'],
      ['callBank({ order, dollars });', 'callBank({ order, dollars, idempotencyKey: refundId });'],
    ),
    explanation:
      'With an idempotency key, the bank recognises a repeated request and pays only once, so retrying is safe. The key has to identify the refund itself. An order can have two refunds, two jobs can have the same timestamp, and an automatic job id can be reused.',
    harness: { name: 'bank.js', source: harness },
    coverage:
      'We lost up to two requests or replies for a refund, killed your worker while it waited for the bank, kept it down for 15 minutes, and approved 120 refunds in one millisecond. We didn’t run two workers. If your fix stores its key with an expiry time, it could still pay twice after a longer outage. Finance still has to recover the two payments that were made twice.',
    judge: (accounts) => [
      expectNoJobs(
        RULES.once,
        accounts.filter(({ owed, paid }) => paid > owed),
        'Nobody was paid too much.',
        describe,
        ({ order }) => ({ name: order }),
      ),
      expectNoJobs(
        RULES.inFull,
        // An amount that is not a number is reported as null.
        accounts.filter(({ owed, paid }) => !(paid >= owed)),
        `All ${accounts.length} orders were refunded in full.`,
        describe,
        ({ order }) => ({ name: order }),
      ),
    ],
  },
};
