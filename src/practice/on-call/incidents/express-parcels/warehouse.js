// Orders parcels, releases the held ones twice, and packs one at a time.
import { Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';

const MINUTE = 60_000;
const connection = { host: 'localhost' };
const redis = new Redis(connection);
const start = Date.now();
const parcels = [];
let deadline = start + 150 * MINUTE;
const until = (minutes) => sleep(start + minutes * MINUTE - Date.now());
const send = (request) => redis.rpush('requests', JSON.stringify(request));

async function order(service) {
  const parcel = `P-${101 + parcels.length}`;
  const readyAt = service === 'economy' ? undefined : Date.now();
  parcels.push({ parcel, service, readyAt, deadline, starts: [] });
  if (service !== 'economy') console.log(`new ${service} order ${parcel}`);
  await send({ action: 'add', parcel, service });
}

async function release() {
  for (const parcel of parcels) parcel.readyAt ??= Date.now();
  console.log('the supervisor released the held orders');
  await send({ action: 'release' });
}

// Records the parcel that a free packer would take from the wait list, if there is one.
async function watchWaitList() {
  const wait = 'bull:packing:wait';
  for (let looks = 0; looks < 1000; looks++) {
    // This waits for a job and puts it back in the same position.
    const [id, isPaused] = await Promise.all([
      redis.blmove(wait, wait, 'RIGHT', 'RIGHT', 60),
      redis.hexists('bull:packing:meta', 'paused'),
    ]);
    if (!id) return;
    if (isPaused) continue;
    const data = JSON.parse(await redis.hget(`bull:packing:${id}`, 'data'));
    const found = parcels.find(({ parcel }) => parcel === (data?.parcel ?? id));
    if (found) found.nextInWaitAt = Date.now();
    return;
  }
}

async function pack({ data }) {
  const found = parcels.find(({ parcel }) => parcel === data.parcel);
  found?.starts.push(Date.now());
  console.log(`packing ${data.parcel} (${found?.service})`);
  await sleep((4 + Math.random()) * MINUTE);
}
const worker = new Worker('packing', pack, {
  connection,
  lockDuration: 10 * MINUTE,
  stalledInterval: 10 * MINUTE,
});

await order('express');
const held = 11 + Math.floor(Math.random() * 3);
for (let n = 0; n < held; n++) await order('economy');
console.log(`${held} economy orders held for the afternoon`);
await until(10 + Math.random() * 5);
await order('standard');

await until(27 + Math.random() * 5);
await release();
for (const [minute, service] of [
  [32, 'standard'],
  [36, 'express'],
  [44, 'express'],
]) {
  await until(minute + Math.random() * 3);
  await order(service);
}
await until(60);
console.log('the morning van left');

await until(65 + Math.random() * 5);
await order('express');
await order('standard');

// The second release comes while one parcel is being packed and another is waiting.
await until(150);
deadline = start + 180 * MINUTE;
for (const service of ['economy', 'economy', 'express', 'standard'])
  await order(service);
await until(151 + Math.random());
await Promise.all([release(), watchWaitList()]);

await until(180);
console.log('report', JSON.stringify(parcels));
process.exit(0);
