import { Queue } from 'bullmq';
import { Redis } from 'ioredis';

const connection = { host: 'localhost' };
const redis = new Redis(connection);
const queue = new Queue('packing', { connection });
const PRIORITIES = { express: 1, standard: 5, economy: 10 };

async function addParcel(parcel, service) {
  // Economy parcels are held until the afternoon.
  const afternoon = new Date().setHours(14, 0, 0, 0);
  const delay = service === 'economy' ? afternoon - Date.now() : 0;
  const priority = PRIORITIES[service];
  await queue.add(service, { parcel }, { jobId: parcel, priority, delay });
}

// On a quiet morning, the supervisor can release them early.
async function releaseHeldParcels() {
  const held = await redis.zrange('bull:packing:delayed', 0, -1);
  if (held.length === 0) return;
  await redis
    .multi()
    .zrem('bull:packing:delayed', ...held)
    .lpush('bull:packing:wait', ...held)
    .zadd('bull:packing:marker', 0, '0') // Wakes the packer.
    .exec();
}

// Requests from the warehouse arrive on a list.
while (true) {
  const [, request] = await redis.blpop('requests', 0);
  const { action, parcel, service } = JSON.parse(request);
  if (action === 'release') await releaseHeldParcels();
  else await addParcel(parcel, service);
}
