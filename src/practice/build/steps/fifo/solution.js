async function enqueue(redis, id, priority) {
  const arrival = await redis.incr('arrivals');
  await redis.zadd('ready', priority * 2 ** 32 + arrival, id);
}

export async function add(redis, id, { delay = 0, priority = 1 } = {}) {
  await redis.hset('priorities', id, priority);
  if (delay > 0) await redis.zadd('delayed', Date.now() + delay, id);
  else await enqueue(redis, id, priority);
}

async function promote(redis) {
  const due = await redis.zrangebyscore('delayed', '-inf', Date.now(), 'LIMIT', 0, 100);
  for (const id of due) {
    if ((await redis.zrem('delayed', id)) === 0) continue;
    await enqueue(redis, id, Number(await redis.hget('priorities', id)));
  }
}

export async function take(redis) {
  await promote(redis);
  const [id] = await redis.zpopmin('ready');
  return id ?? null;
}

export async function nextDue(redis) {
  const [id, score] = await redis.zrange('delayed', 0, 0, 'WITHSCORES');
  return id ? Number(score) : null;
}
