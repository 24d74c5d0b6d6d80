/** One small workload for each step. None may ask for more than its step does. */
import { LEASE } from '../queue/ledger.ts';
import { WORKER_A, WORKER_B } from '../queue/queue-driver.ts';
import type { StepName } from '../queue/steps.ts';
import type { DemoDriver } from './demo-driver.ts';

const DELAYED = { report: { delay: 9000 }, email: { delay: 3000 }, invoice: { delay: 6000 } };

async function runLater(queue: DemoDriver): Promise<void> {
  await queue.add(DELAYED);
  await queue.repeat(11_000, () => queue.take());
}

async function twoWorkers(queue: DemoDriver): Promise<void> {
  await queue.add(DELAYED);
  await queue.repeat(11_000, async (turn) => {
    const workers = turn % 2 === 0 ? [WORKER_A, WORKER_B] : [WORKER_B, WORKER_A];
    // Both may back off from a race, so one asks again alone.
    if (!(await queue.take(workers)).hasJob) await queue.take(workers.slice(0, 1));
  });
}

async function sleep(queue: DemoDriver): Promise<void> {
  await queue.add(DELAYED);
  await queue.repeat(
    11_000,
    () => queue.take(),
    () => queue.askNextDue(),
  );
}

async function priority(queue: DemoDriver): Promise<void> {
  await queue.add({
    backup: { delay: 3000, priority: 9 },
    reset: { delay: 6000, priority: 2 },
    alert: { delay: 12_000, priority: 1 },
  });
  await queue.trial.waitUntil(queue.trial.now + 7000);
  await queue.repeat(7000, () => queue.take());
}

async function fifo(queue: DemoDriver): Promise<void> {
  await queue.add({ zeta: { priority: 2 }, alpha: { priority: 2 }, mid: { priority: 2 }, reset: { priority: 1 } });
  await queue.repeat(9000, () => queue.take());
}

async function crashes(queue: DemoDriver): Promise<void> {
  await queue.add({ invoice: { delay: 8000 }, email: { delay: 20_000 } });
  await queue.repeat(10_000, async () => !(await queue.take([WORKER_A], { keeps: true })).hasJob);
  queue.trial.stop(WORKER_A, 'crashes');
  await queue.repeat(LEASE + 3000, () => queue.take([WORKER_B]));
}

export const WORKLOADS: Readonly<Record<StepName, (queue: DemoDriver) => Promise<void>>> = {
  'run-later': runLater,
  'two-workers': twoWorkers,
  sleep,
  priority,
  fifo,
  crashes,
};
