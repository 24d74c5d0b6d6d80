import { testAttempts, type Edit } from '../testing/test-attempts.ts';
import { exercise } from './index.ts';

const beforeCall = (code: string): Edit => ["  await redis.rpush('calls'", `${code}\nawait redis.rpush('calls'`];
const workerWith = (options: string): Edit => ['callWarehouse, {', `callWarehouse, { ${options},`];
const PACE = beforeCall('await new Promise((resolve) => setTimeout(resolve, 50));');

testAttempts(exercise, {
  symptom: /crashed the warehouse 2 times.* 80 of 100/,
  wrong: {
    'a longer delay': [/crashed/, ['10_000', '30_000']],
    'more attempts': [/crashed/, ['attempts: 3', 'attempts: 10']],
    'too little jitter': [/crashed/, ['10_000', '10_000, jitter: 0.25']],
    'so much jitter that a job runs out of attempts': [
      /^9\d of 100 .* last of 3 calls for `order-\d+` failed at [\d.]+ s, while the warehouse was down\. Its job had no attempts left\.$/,
      ['10_000', '10_000, jitter: 1'],
    ],
    'starting late instead of retrying': [
      /only call for `order-\d+` failed .* while the warehouse was down/,
      ['attempts: 3', 'attempts: 1, delay: 6000'],
      PACE,
    ],
    'setting off the outage and sitting it out': [
      /only call .* occasional errors/,
      ['attempts: 3', 'attempts: 1, delay: 6000'],
      [
        'const options',
        "const first = await redis.srandmember('orders'); await redis.rpush('calls', first); await redis.blpop('reply:' + first, 0);\nconst options",
      ],
      PACE,
    ],
    'ignoring the error': [/not tried again/, ["status !== '200'", 'false'], PACE],
    'sending every order several times': [/more than once/, ["status !== '200'", 'true'], PACE],
    'a limiter that is too generous': [/crashed/, workerWith('limiter: { max: 50, duration: 1000 }')],
  },
  sound: {
    'a limiter': [workerWith('limiter: { max: 3, duration: 100 }')],
    'a slow limiter': [workerWith('limiter: { max: 2, duration: 1000 }')],
    'a pause before each call': [PACE],
    'a fixed backoff with jitter': [["'exponential', delay: 10_000", "'fixed', delay: 20_000, jitter: 0.5"]],
    'full jitter with enough attempts': [
      ['10_000', '10_000, jitter: 1'],
      ['attempts: 3', 'attempts: 6'],
    ],
    'a custom backoff': [
      ["'exponential'", "'custom'"],
      workerWith('settings: { backoffStrategy: () => 5000 + Math.floor(Math.random() * 10_000) }'),
    ],
  },
});
