export async function add(redis, id, { delay = 0 } = {}) {
  await redis.zadd('delayed', Date.now() + delay, id);
}

export async function take(redis) {
  const [id] = await redis.zrangebyscore('delayed', '-inf', Date.now(), 'LIMIT', 0, 1);
  if (!id) return null;
  const removed = await redis.zrem('delayed', id);
  return removed === 1 ? id : null;
}
