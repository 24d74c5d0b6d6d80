import { DEFAULT_SETTINGS, type Fault } from '#engine/runtime/index.ts';
import type { Program } from '#workbench/drafts/store.ts';

const header = (imported: string): string => `import { ${imported} } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';

const connection = {
  host: process.env.REDIS_HOST ?? '127.0.0.1',
  port: Number(process.env.REDIS_PORT ?? 6379),
};`;

const EMAIL_PRODUCER = `// The mail server is down for the first ten minutes.
// How many attempts does it take to lose no email?
${header('Queue')}
const queue = new Queue('course-emails-demo', { connection });

for (let n = 1; n <= 6; n++) {
  await queue.add(\`email-\${n}\`, {}, {
    attempts: 5,
    backoff: { type: 'exponential', delay: 30_000 },
  });
  await sleep(120_000);
}
await queue.close();
`;

const EMAIL_WORKER = `${header('Worker')}
const outageEnds = Date.now() + 10 * 60_000;

async function send(job) {
  await sleep(3000);
  if (Date.now() < outageEnds) throw new Error('server is down');
  console.log(\`sent \${job.name} on attempt \${job.attemptsMade + 1}\`);
}

const worker = new Worker('course-emails-demo', send, { connection });
worker.on('failed', (job) => {
  if (job.finishedOn) console.error(\`gave up on \${job.name}\`);
});
`;

const VIDEO_PRODUCER = `${header('Queue')}
const queue = new Queue('course-videos-demo', { connection });

for (let n = 1; n <= 4; n++) {
  await queue.add(\`video-\${n}\`, {});
  await sleep(5000);
}
await queue.close();
`;

const VIDEO_WORKER = `${header('Worker')}

async function encode(job) {
  console.log(\`started \${job.name}\`);
  await sleep(20_000);
  console.log(\`encoded \${job.name}\`);
}

const worker = new Worker('course-videos-demo', encode, {
  connection,
  lockDuration: 30_000,
  stalledInterval: 30_000,
});
worker.on('stalled', (id) => console.log(\`job \${id} stalled\`));
worker.on('error', (error) => console.error(error.message));
process.on('SIGTERM', () => worker.close());
`;

function videoScenario(title: string, comment: string, fault: Fault): Program {
  const files = [
    { name: 'worker-a.js', source: `${comment.replaceAll(/^/gm, '// ')}\n${VIDEO_WORKER}` },
    { name: 'worker-b.js', source: VIDEO_WORKER, startAt: 2000 },
    { name: 'producer.js', source: VIDEO_PRODUCER },
  ];
  return { title, spec: { ...DEFAULT_SETTINGS, duration: 150_000, files, faults: [fault] } };
}

const MID_JOB = { process: 'worker-a.js', at: 10_000 };

/** Examples that need several processes or a long time, by their name in `?example=`. */
export const SCENARIOS = {
  outage: {
    title: 'A ten-minute outage',
    spec: {
      ...DEFAULT_SETTINGS,
      duration: 1_200_000,
      files: [
        { name: 'producer.js', source: EMAIL_PRODUCER },
        { name: 'worker.js', source: EMAIL_WORKER },
      ],
    },
  },
  'killed-worker': videoScenario(
    'A killed worker',
    'This worker is killed in the middle of a job.\nWhen does the other worker take it over?',
    { ...MID_JOB, kind: 'kill' },
  ),
  'frozen-worker': videoScenario(
    'A blocked event loop',
    'This worker freezes for longer than its lock lasts.\nHow many times is the first video encoded?',
    { ...MID_JOB, kind: 'freeze', ms: 100_000 },
  ),
  'graceful-shutdown': videoScenario(
    'A graceful shutdown',
    'This worker receives SIGTERM in the middle of a job.\nWhat changes if you delete the last line?',
    { ...MID_JOB, kind: 'sigterm' },
  ),
} satisfies Record<string, Program>;
