import { testAttempts, type Edit } from '../testing/test-attempts.ts';
import { exercise } from './index.ts';

const UPSERT = "await queue.upsertJobScheduler(id, schedule, { name: 'digest' });";
const FIXED_ID: Edit = ['`digest-${Date.now()}`', "'digest'"];
const ONLY_IF_NEW: Edit = [UPSERT, `if (!(await queue.getJobScheduler(id))) ${UPSERT}`];
const LOST = /^(?:The \d\d:\d\d digest never ran\. ?)+$/;

const scheduleBy = (options: string): Edit => ["pattern: '* * * * *'", options];
const addAhead = (minutes: number, from = 'Math.ceil(Date.now() / 60_000)'): string =>
  `for (let n = 0; n < ${minutes}; n++) {
    const due = (${from} + n) * 60_000;
    await queue.add('digest', {}, { jobId: 'digest-' + due, delay: Math.max(0, due - Date.now()) });
  }`;

testAttempts(exercise, {
  symptom: /21:02 digest ran twice/,
  wrong: {
    'only fixing the id': [LOST, FIXED_ID],
    ...Object.fromEntries(
      [10, 30, 45, 59].map((second) => [
        `moving the digest to second ${second}`,
        [LOST, FIXED_ID, scheduleBy(`pattern: '${second} * * * * *'`)] as const,
      ]),
    ),
    'sleeping before the upsert': [
      LOST,
      FIXED_ID,
      [UPSERT, `await new Promise((r) => setTimeout(r, 20_000)); ${UPSERT}`],
    ],
    'removing the old schedules first': [
      LOST,
      [UPSERT, `for (const { key } of await queue.getJobSchedulers()) await queue.removeJobScheduler(key); ${UPSERT}`],
    ],
    'running immediately after each deploy': [
      /ran twice/,
      FIXED_ID,
      scheduleBy("pattern: '* * * * *', immediately: true"),
    ],
    'five delayed jobs': [
      /^At the end, no digest was pending/,
      [UPSERT, `if (!(await queue.getJobCountByTypes('delayed', 'completed'))) ${addAhead(5)}`],
    ],
    'a long run of delayed jobs': [/digests will run out/, [UPSERT, addAhead(20)]],
    'a schedule with a limit': [
      /digests will stop/,
      FIXED_ID,
      ONLY_IF_NEW,
      scheduleBy("pattern: '* * * * *', limit: 100"),
    ],
    'a pattern for this hour only': [/never ran/, FIXED_ID, ONLY_IF_NEW, scheduleBy("pattern: '* 21 * * *'")],
  },
  sound: {
    'an interval': [FIXED_ID, scheduleBy('every: 60_000')],
    'upserting only a new schedule, at any second': [FIXED_ID, ONLY_IF_NEW, scheduleBy("pattern: '45 * * * * *'")],
    'a timer that keeps adding jobs with an id for each minute': [
      [UPSERT, `const topUp = async () => { ${addAhead(2)} }; await topUp(); setInterval(topUp, 10_000);`],
    ],
  },
});
