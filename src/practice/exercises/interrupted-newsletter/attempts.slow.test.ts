import { testAttempts, type Edit } from '../testing/test-attempts.ts';
import { exercise } from './index.ts';

const SAVE_PROGRESS: Edit = ['await sleep(', 'await job.updateData({ first: subscriber + 1, last }); await sleep('];
const CLOSE: Edit = ['process.exit', 'await worker.close(); process.exit'];
const STOP_ON_SIGTERM: Edit[] = [
  ['\nasync function', 'let isStopping = false;\nasync function'],
  ['process.exit', 'isStopping = true; await worker.close(); process.exit'],
];

const workerWith = (options: string): Edit => ['{ connection }', `{ connection, ${options} }`];
const beforeEmail = (code: string): Edit => ['await redis.rpush', `${code}\nawait redis.rpush`];
const QUICK_RECOVERY = workerWith('maxStalledCount: 5, lockDuration: 5000, stalledInterval: 3000');

const batchesOf = (size: number): Edit[] => [
  ['WaitingError,', 'Queue,'],
  ['const redis', "const queue = new Queue('mail', { connection: connection });\nconst redis"],
  [
    '  for (let',
    `if (job.name === 'newsletter') {
      for (let n = first; n <= last; n += ${size}) await queue.add('batch', { first: n, last: Math.min(n + ${size - 1}, last) });
      return;
    }
    for (let`,
  ],
  CLOSE,
];

testAttempts(exercise, {
  symptom: /more than once.*never got.*stalled more than allowable limit/,
  wrong: {
    'only closing the worker': [/more than once/, CLOSE],
    'only saving progress': [/allowable limit/, SAVE_PROGRESS],
    'waiting for the stalled check': [/^The last email/, SAVE_PROGRESS, workerWith('maxStalledCount: 5')],
    'sending everything before the deploy': [/never got.*too fast/, ['sleep(1000)', 'sleep(10)']],
    'saving progress every ten emails': [
      /more than once/,
      beforeEmail('if (subscriber % 10 === 1) await job.updateData({ first: subscriber, last });'),
      QUICK_RECOVERY,
    ],
    'batches just longer than the grace period': [/more than once/, ...batchesOf(11)],
    'returning early': [/never got/, ...STOP_ON_SIGTERM, beforeEmail('if (isStopping) return;')],
    'failing the job and retrying it at boot': [
      /^The job failed with “deploy”\.$/,
      ...STOP_ON_SIGTERM,
      ['WaitingError,', 'Queue,'],
      ['const worker', "await new Queue('mail', { connection }).retryJobs();\nconst worker"],
      beforeEmail("if (isStopping) { await job.updateData({ first: subscriber, last }); throw new Error('deploy'); }"),
    ],
  },
  sound: {
    'saving progress and recovering quickly': [SAVE_PROGRESS, QUICK_RECOVERY],
    'one job per subscriber': batchesOf(1),
    'batches that fit in the grace period': batchesOf(5),
    moveToDelayed: [
      ...STOP_ON_SIGTERM,
      ['WaitingError,', 'DelayedError,'],
      beforeEmail(`if (isStopping) {
        await job.updateData({ first: subscriber, last });
        await job.moveToDelayed(Date.now() + 1000, token);
        throw new DelayedError();
      }`),
    ],
  },
});
