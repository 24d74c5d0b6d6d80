import { hasLostDigest } from './producer.js';
import { createHealthCheck as createQueueCheck } from './queue-health.js';

/** Reports late jobs, a paused queue and a lost digest. Only reads. */
export function createHealthCheck(queue, redis, maxMinutes) {
  const checkQueue = createQueueCheck(queue, redis, maxMinutes);
  return async function checkHealth() {
    const problems = await checkQueue();
    if (await hasLostDigest(queue)) problems.push('digest: not scheduled');
    return problems;
  };
}
