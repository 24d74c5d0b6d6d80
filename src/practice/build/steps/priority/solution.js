export async function add(redis, id, { delay = 0, priority = 1 } = {}) {
  await redis.hset('priorities', id, priority);
  await redis.zadd('delayed', Date.now() + delay, id);
}

async function promote(redis) {
  const due = await redis.zrangebyscore('delayed', '-inf', Date.now(), 'WITHSCORES', 'LIMIT', 0, 100);
  for (let i = 0; i < due.length; i += 2) {
    const id = due[i];
    if ((await redis.zrem('delayed', id)) === 0) continue;
    const priority = await redis.hget('priorities', id);
    await redis.zadd('ready', Number(priority) * 1e13 + Number(due[i + 1]), id);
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
