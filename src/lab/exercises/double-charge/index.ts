import { expectNone, formatSeconds, patch, type Exercise } from '../exercise.ts';
import harness from './billing.js?raw';
import starter from './poller.js?raw';

interface Invoice {
  readonly id: string;
  readonly due: number;
  readonly charges: readonly number[];
}

const POLLERS = ['poller-1.js', 'poller-2.js'];

export const exercise: Exercise<readonly Invoice[]> = {
  title: 'Two pollers charge twice',
  symptom:
    'Billing worked well until you started a second poller. Now customers are being charged twice for the same invoice.',
  goal: 'Charge every invoice exactly once, no earlier than its due time and at most 5 seconds after it. The check pauses both pollers once, for 2 seconds.',
  hints: [
    'Both pollers can read an invoice before either removes it. Changing their timing only makes that race less likely.',
    'If both pollers send `ZREM` for the same invoice, do they get the same reply?',
  ],
  starter: { name: 'poller.js', source: starter },
  solution: patch(starter, [
    "await charge(invoice);\n    await redis.zrem('invoices', invoice);",
    "const removed = await redis.zrem('invoices', invoice);\n    if (removed === 1) await charge(invoice);",
  ]),
  explanation:
    '`ZREM` returns 1 to only one poller, so its reply decides who charges the invoice. A crash between those two lines would still lose the charge. A real payment call can’t go in a Lua script, so production code keeps the invoice in Redis under a lease until it is paid, and sends an idempotency key in case it runs twice.',
  replicas: POLLERS,
  harness: { name: 'billing.js', source: harness },
  settings: (seed) => ({
    duration: 30_000,
    // Pausing both pollers makes them wake together, so staggering their timers cannot hide the race.
    faults: POLLERS.map((process) => ({ kind: 'freeze', process, at: 5500 + (seed % 10) * 1000, ms: 2000 })),
  }),
  judge(invoices) {
    const delays = invoices.flatMap(({ id, due, charges }) => charges.map((at) => ({ id, ms: at - due })));
    return [
      expectNone(
        invoices.filter(({ charges }) => charges.length > 1),
        'No invoice was charged twice.',
        ({ id }, count) =>
          `The pollers charged ${count} of ${invoices.length} invoices more than once, starting with \`${id}\`.`,
      ),
      expectNone(
        invoices.filter(({ charges }) => charges.length === 0),
        `All ${invoices.length} invoices were charged.`,
        ({ id }, count) =>
          `The pollers never charged ${count} of ${invoices.length} invoices, starting with \`${id}\`.`,
      ),
      expectNone(
        delays.filter(({ ms }) => ms < 0 || ms > 5000),
        'No charge was early or more than 5 s late.',
        ({ id, ms }) => `\`${id}\` was charged ${formatSeconds(Math.abs(ms))} ${ms < 0 ? 'early' : 'late'}.`,
      ),
    ];
  },
};
