// Plays a round every 2 seconds and records the ranking after each one.
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const redis = new Redis();
const pick = (items) => items[Math.floor(Math.random() * items.length)];
const rounds = [];

while (rounds.length < 30) {
  const nextRound = sleep(2000);
  const player = pick(['ann', 'bob', 'cho', 'dev', 'eve', 'fay']);
  const points = pick([0, 250, 500, 501, 999, 1000]);
  const playedAt = Math.floor(Date.now() / 1000);
  await redis.rpush('results', JSON.stringify({ player, points, playedAt }));
  const reply = await redis.blpop('rankings', 1);
  const ranking = reply?.[1].slice(0, 60);
  console.log(`${player} scores ${points}, ranking: ${ranking ?? 'no reply'}`);
  rounds.push({ player, points, ranking });
  await nextRound;
}

console.log('report', JSON.stringify(rounds));
