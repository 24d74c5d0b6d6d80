import { patch, type Exercise } from '../exercise.ts';
import starter from './server.js?raw';
import harness from './worker.js?raw';

/** When the server stops, in seconds. It restarts once during the export, and is down at 21:04. */
const DEPLOYS = [75, 182, 235];

export const exercise: Exercise<readonly number[]> = {
  title: 'Every deploy adds a digest',
  symptom:
    'A digest should run once a minute. After the first deploy it runs twice, and each further deploy adds another copy.',
  goal: 'Run exactly one `digest` job in each minute from 21:01 to 21:05. There are three deploys, and one happens while the worker is busy.',
  hints: [
    'An upsert finds the existing schedule by its id. What is the id after a restart?',
    'Upserting a cron schedule replaces its pending job, even if that job is overdue. `getJobScheduler` can tell you whether you need to upsert at all.',
  ],
  starter: { name: 'server.js', source: starter, startAt: 1000 },
  solution: patch(
    starter,
    ['`digest-${Date.now()}`', "'digest'"],
    [
      'await queue.upsert',
      'const stored = await queue.getJobScheduler(id);\nif (stored?.pattern !== schedule.pattern) {\n  await queue.upsert',
    ],
    ["'digest' });", "'digest' });\n}"],
  ),
  explanation:
    'A fixed id stops the duplicates. Skipping the upsert when nothing has changed protects the 21:03 digest, which is still waiting for the worker when the server restarts. In production, you would also remove the old schedules with `removeJobScheduler`.',
  harness: { name: 'worker.js', source: harness },
  settings: (seed) => ({
    startTime: Date.UTC(2024, 0, 30, 21),
    duration: 360_000,
    faults: DEPLOYS.flatMap((second) => [
      { kind: 'kill', process: 'server.js', at: second * 1000 },
      { kind: 'start', process: 'server.js', at: (second + 6 + ((seed * 7) % 20)) * 1000 },
    ]),
  }),
  judge: (digests) =>
    [1, 2, 3, 4, 5].map((minute) => {
      const runs = digests.filter((at) => Math.floor(at / 60_000) === minute).length;
      return {
        passed: runs === 1,
        text: `The 21:0${minute} digest ${['never ran', 'ran once', 'ran twice'][runs] ?? `ran ${runs} times`}.`,
      };
    }),
};
