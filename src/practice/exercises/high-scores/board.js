import { Redis } from 'ioredis';

const redis = new Redis();

// Points are whole numbers up to 1,000. playedAt is in Unix seconds.
async function saveResult({ player, points, playedAt }) {
  await redis.zadd('board', points, player);
}

// Returns every player's name, best first.
async function getRanking() {
  return redis.zrange('board', 0, -1, 'REV');
}

// The game sends each result and waits for the new ranking.
while (true) {
  const [, result] = await redis.blpop('results', 0);
  await saveResult(JSON.parse(result));
  await redis.rpush('rankings', (await getRanking()).join(' '));
}
