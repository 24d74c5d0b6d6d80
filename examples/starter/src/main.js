import { Redis } from 'ioredis';
import { createServer } from 'node:http';
import { connectionOptions } from './connection.js';
import { createHealthCheck } from './health.js';
import { addReminder, createQueue, scheduleDigest } from './producer.js';
import { closeOnShutdown } from './shutdown.js';
import { createWorker } from './worker.js';

const { REDIS_URL: url, PORT = 3000 } = process.env;
if (!/^rediss?:\/\//.test(url)) {
  console.error('Set REDIS_URL to an address such as redis://localhost:6379.');
  process.exit(1);
}

// Replace this with a call to your email provider, and pass the key on.
const sendEmail = async (email) => console.log('sent', email);

const options = connectionOptions({ url });
const queue = createQueue(options.producer);
const worker = createWorker(options.worker, sendEmail);
closeOnShutdown([worker], { deadlineMs: 25_000 });
const redis = new Redis(url, options.producer);
redis.on('error', (error) => console.error('health:', error.message));
const checkHealth = createHealthCheck(queue, redis, 5);
const ensureDigest = () => scheduleDigest(queue, 'team@example.com');
await ensureDigest();
// This brings the schedule back if Redis loses its data.
const logError = (error) => console.error('digest:', error.message);
setInterval(() => ensureDigest().catch(logError), 60_000).unref();

async function answer(request) {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  if (pathname === '/health') {
    const problems = worker.closing ? ['shutting down'] : await checkHealth();
    return [problems.length > 0 ? 503 : 200, { problems }];
  }
  const { id, to, delay = '0' } = Object.fromEntries(searchParams);
  const isValid = /^[\w-]+$/.test(id ?? '') && to && /^\d{1,11}$/.test(delay);
  if (request.method !== 'POST' || pathname !== '/reminders' || !isValid) {
    return [400, { error: 'Use POST /reminders?id=ID&to=ADDRESS&delay=MS' }];
  }
  const job = await addReminder(queue, { id, to, delay: Number(delay) });
  return [202, { jobId: job.id }];
}

const server = createServer(async (request, response) => {
  const failure = (error) => [503, { error: error.message }];
  const [status, body] = await answer(request).catch(failure);
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(`${JSON.stringify(body)}\n`);
});
server.listen(PORT, '127.0.0.1', () => {
  console.log(`listening on http://127.0.0.1:${server.address().port}`);
});
