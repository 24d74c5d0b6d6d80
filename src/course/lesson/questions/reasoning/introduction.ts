import { reasoning } from './reasoning.ts';

export const INTRODUCTION = {
  'urgent-but-delayed': reasoning({
    prompt:
      'You add these two jobs to a BullMQ queue and then start a worker. It runs `export` and then does nothing for almost 30 seconds. Why doesn’t it run `unlock` first?',
    listing: [
      "await queue.add('export', {}, { priority: 5 });",
      "await queue.add('unlock', {}, { priority: 1, delay: 30_000 });",
    ].join('\n'),
    answer: '`unlock` is in `delayed`, and its priority only counts once it is due.',
    why: 'A priority orders the jobs that are ready to run. `unlock` isn’t ready until 30 seconds after it was added, and only then can it move to `prioritized`.',
    mistakes: {
      '`unlock` is in `prioritized`, where priority 5 comes before priority 1.':
        'Lower numbers run first. Besides, if `unlock` were in `prioritized`, the worker would take it as soon as `export` finished.',
      '`unlock` is in `active`, where the worker holds it until the delay ends.':
        'A job is only `active` while a worker is running it. A delayed job waits in Redis, which leaves the worker free for other jobs.',
      '`unlock` is in `wait`, where it can’t overtake a job that was added earlier.':
        '`wait` holds jobs that are ready to run, so a worker with nothing to do would have taken `unlock` immediately.',
    },
  }),

  'overdue-during-deploy': reasoning({
    prompt:
      'At 09:00, you add a BullMQ job with a five-minute delay. The only worker is stopped from 09:02 until 09:20. At 09:10, the job is still `delayed`. Why, and what happens next?',
    answer: 'It is due, but it needs a worker to move it. It will run at 09:20.',
    why: 'The due time was fixed at 09:05 when you added the job. Redis does nothing when that time arrives, so the job stays in `delayed` until the worker comes back and asks for everything that is due.',
    mistakes: {
      'Its delay only counts down while a worker is up. It will run at 09:23.':
        'Nothing counts down. The score records a fixed due time, 09:05, whether or not a worker is running.',
      'The worker missed its due time. It won’t run unless you add it again.':
        'A worker asks for every job that is due by now, so it finds this one however late it is.',
      'Redis only checks the set now and then. It will move to `wait` shortly.':
        'Redis never checks the set, because it doesn’t know that the scores are times. Only a worker moves due jobs.',
    },
  }),
};
