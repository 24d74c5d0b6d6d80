import { expectNone, formatSecondsUp, patch, SEEDS, type LessonExercise } from '../exercise.ts';
import harness from './billing.js?raw';
import starter from './poller.js?raw';

interface Invoice {
  readonly id: string;
  readonly due: number;
  readonly charges: readonly number[];
}

const POLLERS = ['poller-1.js', 'poller-2.js'];
const BATCH_SIZE = 10;

export const exercise: LessonExercise<readonly Invoice[]> = {
  title: 'Two pollers charge twice',
  symptom:
    'Billing worked well until you started a second poller. Now customers are being charged twice for the same invoice.',
  conditions:
    'A charge is a call to another service, so it cannot go in a Lua script or a transaction. The check shuts one poller down and restarts the other while they are idle.',
  goals: [
    'Never charge an invoice twice, whatever the order of the pollers’ commands, and even if one poller pauses for 8 seconds.',
    'Charge every invoice, no earlier than its due time and at most 5 seconds after it.',
  ],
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
    '`ZREM` returns 1 to only one poller, so its reply decides who charges the invoice. There is a catch: a poller that crashes after `ZREM` and before the charge loses the payment. Production code therefore keeps the invoice in Redis under a lease until it is paid, and sends the provider an idempotency key in case it is charged again. R4.07.2 covers both.',
  replicas: POLLERS,
  hasRaceSearch: true,
  harness: { name: 'billing.js', source: harness },
  trials: SEEDS.map((seed) => ({
    seed,
    duration: 35_000,
    // The first batch is paid by now and the second has not been added, so a correct poller has nothing to lose.
    faults: [
      ...POLLERS.map((process) => ({ kind: 'kill' as const, process, at: 14_870 })),
      { kind: 'start', process: POLLERS[seed % 2]!, at: 14_950 },
    ],
  })),
  coverage:
    'Batches of up to 20 invoices, some due in the same millisecond, and pauses of up to 8 seconds. A lock that expires can still fail after a longer pause. We never killed a poller between its claim and its charge, so this does not show that every invoice is charged exactly once.',
  judge(invoices) {
    const delays = invoices.flatMap(({ id, due, charges }) => charges.map((at) => ({ id, ms: at - due })));
    const secondBatch = new Set(invoices.slice(BATCH_SIZE).map(({ id }) => id));
    const when = (id: string): string => (secondBatch.has(id) ? ', after one poller was shut down' : '');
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
          `The pollers never charged ${count} of ${invoices.length} invoices, starting with \`${id}\`${when(id)}.`,
      ),
      expectNone(
        delays.filter(({ ms }) => ms < 0 || ms > 5000),
        'No charge was early or more than 5 s late.',
        ({ id, ms }) =>
          `\`${id}\` was charged ${formatSecondsUp(Math.abs(ms))} ${ms < 0 ? 'early' : `late${when(id)}`}.`,
      ),
    ];
  },
};
