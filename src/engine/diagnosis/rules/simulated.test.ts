/** The place for a new rule's test: each case runs BullMQ on the simulator, so it needs no server and no real waits. */
import { expect, test } from 'vitest';
import { MINUTE, SECOND } from '#lib/time.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { simulateSnapshot } from '../testing/simulate-snapshot.ts';

const worker = (handler = '') => `new Worker('mail', async (job) => { ${handler} }, { connection });`;
const producer = (options = {}) => `setInterval(() => queue.add('send', {}, ${JSON.stringify(options)}), 1000);`;

test.each([
  { name: 'a queue that keeps up', program: worker() + producer(), expected: 'healthy: healthy' },
  { name: 'a queue without a worker', program: producer(), expected: 'problem: no-worker' },
  { name: 'a paused queue', program: `${worker()} ${producer()} await queue.pause();`, expected: 'problem: paused' },
  { name: 'jobs that all fail', program: worker('throw new Error();') + producer(), expected: 'problem: failing' },
  {
    name: 'jobs that succeed on a retry',
    program: worker('if (job.attemptsMade === 0) throw new Error();') + producer({ attempts: 2 }),
    expected: 'note: failing',
  },
  { name: 'a reused job id', program: worker() + producer({ jobId: 'sync' }), expected: 'warning: duplicate-adds' },
  {
    name: 'jobs that are promoted early',
    program: `${worker()} ${producer({ delay: MINUTE })} setInterval(() => queue.promoteJobs(), 2000);`,
    expected: 'note: early-jobs',
  },
  {
    name: 'a hung handler',
    program: `${worker('await new Promise(() => {});')} await queue.add('send', {});`,
    at: 6 * MINUTE,
    expected: 'warning: long-running',
  },
])('the first diagnosis of $name is $expected', async ({ program, at = 15.5 * SECOND, expected }) => {
  const [{ severity, id }] = diagnoseText(await simulateSnapshot(program, at)).subjects[0].diagnoses;
  expect(`${severity}: ${id}`).toBe(expected);
});
