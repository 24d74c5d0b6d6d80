/** Only reads. `redis` is an ioredis client for the queue's server. */
export function createHealthCheck(queue, redis, maxMinutes) {
  const { wait, paused, prioritized, delayed } = queue.keys;
  const ONE = ['WITHSCORES', 'LIMIT', 0, 1];
  const first = (key, min) => redis.zrangebyscore(key, min, '+inf', ...ONE);
  const last = (key, max) => redis.zrevrangebyscore(key, max, 0, ...ONE);

  async function* frontJobs() {
    yield await redis.lindex(wait, -1);
    yield await redis.lindex(paused, -1); // Used by BullMQ 5.
    yield (await first(prioritized, 0))[0];
    // The ten least urgent priorities are the likeliest to starve.
    for (let n = 0, max = '+inf'; n < 10; n++) {
      const [, score] = await last(prioritized, max);
      if (!score) return;
      const start = score - (score % 2 ** 32);
      yield (await first(prioritized, start))[0];
      max = start - 1;
    }
  }

  let firstSeen = new Map();
  return async function checkHealth() {
    const now = Date.now();
    const readySince = new Map();
    const seen = new Map();
    for await (const id of frontJobs()) {
      const job = id && (await queue.getJob(id));
      if (!job) continue;
      const attempt = `${id}:${job.attemptsStarted}`;
      seen.set(attempt, firstSeen.get(attempt) ?? now);
      // A retry keeps its timestamp, so use when we first saw it.
      const due = job.attemptsStarted
        ? now
        : job.timestamp + (job.opts.delay ?? 0);
      const name = job.priority ? `priority ${job.priority}` : 'no priority';
      const since = Math.min(due, seen.get(attempt));
      readySince.set(name, Math.min(since, readySince.get(name) ?? since));
    }
    firstSeen = seen;

    const [, score] = await first(delayed, 0);
    if (score) readySince.set('delayed', Math.floor(score / 4096));

    const problems = (await queue.isPaused()) ? ['paused'] : [];
    for (const [name, since] of readySince) {
      const minutes = (now - since) / 60_000;
      if (minutes > maxMinutes)
        problems.push(`${name}: ${Math.floor(minutes)} min late`);
    }
    return problems;
  };
}
