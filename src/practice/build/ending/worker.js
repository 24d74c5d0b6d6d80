// A producer and a worker, which run only if you start this file with Node. They need ioredis and a Redis server.
if (process.argv[1]?.endsWith(decodeURIComponent(import.meta.url.split('/').pop()))) {
  void import(import.meta.url).then(async (queue) => {
    const steps = { add: 1, take: 1, nextDue: 3, finish: 6 };
    const missing = Object.entries(steps).filter(([name]) => typeof queue[name] !== 'function');
    if (missing.length > 0) {
      const names = missing.map(([name, step]) => `${name}() from step ${step}`).join(', ');
      console.error(`This demo needs a finished queue. Your file does not export these yet: ${names}.`);
      process.exit(1);
    }
    const { add, take, nextDue, finish } = queue;
    const { Redis } = await import('ioredis');
    const { setTimeout: sleep } = await import('node:timers/promises');
    const url = process.env.REDIS_URL ?? 'redis://127.0.0.1:6379/15';
    const redis = new Redis(url, { retryStrategy: () => null });
    redis.on('error', (error) => {
      console.error(`Cannot use Redis: ${error.message}`);
      process.exit(1);
    });

    // The queue's keys have plain names, so it only moves into a database that is empty.
    const marker = 'course-build-demo';
    if ((await redis.dbsize()) > 0 && !(await redis.exists(marker))) {
      console.error('That database is not empty. Set REDIS_URL to one that is.');
      process.exit(1);
    }
    const run = await redis.incr(marker);
    const jobs = { backup: { priority: 10 }, reset: { priority: 1 }, reminder: { delay: 2000 } };
    for (const [name, options] of Object.entries(jobs)) await add(redis, `${name}${run}`, options);

    for (let left = Object.keys(jobs).length; left > 0;) {
      const id = await take(redis);
      if (id === null) {
        // Cap the sleep, because an earlier job may be added and a lease may run out.
        const due = (await nextDue(redis)) ?? Infinity;
        await sleep(Math.min(Math.max(due - Date.now(), 10), 1000));
        continue;
      }
      console.log(`running ${id}`);
      await finish(redis, id);
      if (Object.keys(jobs).some((name) => id === `${name}${run}`)) left -= 1;
    }
    redis.disconnect();
    process.exit();
  });
}
