import { reasoning } from './reasoning.ts';

export const SCHEDULERS = {
  'why-schedule-stopped': reasoning({
    prompt:
      'An hourly `sync` schedule last ran on Friday, and `getJobScheduler` still lists it. The workers are healthy and have nothing to do. Four things happened on Friday evening. Which one stopped the schedule?',
    answer: 'Someone cleared out old reminders by running `DEL` on the delayed set.',
    why: 'The schedule’s only pending job was in the delayed set. A worker creates the next job when it takes the pending one, so without that job the chain is broken.',
    mistakes: {
      'The last `sync` run threw an error and used up all its attempts.':
        'The worker creates the next job before it calls the handler, so a failed run already has a successor.',
      'Every worker was shut down for three hours during maintenance.':
        'The pending job stays in Redis while the workers are down. The first worker to return takes it and creates the next one.',
      'The server that had declared the schedule was switched off for good.':
        'That server keeps no timer. Once the schedule is in Redis, the workers create each new job themselves.',
    },
  }),

  'token-expires-in-october': reasoning({
    prompt:
      'An API token lasts 24½ hours, and this schedule renews it. It works all summer, but on the Sunday when the clocks go back, the token expires before it is renewed. Which change fixes that?',
    listing: `await queue.upsertJobScheduler('renew-token', {
  pattern: '0 4 * * *',
  tz: 'Europe/London',
});`,
    answer: 'Replace the pattern and `tz` with an interval of 24 hours.',
    why: 'A pattern keeps the same local time, so the gap is 25 hours when the clocks go back. The token needs evenly spaced runs, which is what an interval gives you.',
    mistakes: {
      'Move the pattern to noon, well away from the clock change.':
        'Noon on Saturday to noon on Sunday is also 25 hours. Any daily pattern in this time zone has one long gap.',
      'Set the system time zone of every server to UTC.':
        'The `tz` option overrides the server’s time zone, so the pattern would still follow London’s clocks.',
      'Upsert the schedule again just after the clocks change.':
        'The next run was calculated correctly. Another upsert finds the same 04:00, which is 25 hours after the previous run.',
    },
  }),

  'missing-on-busy-days': reasoning({
    prompt:
      'Every server runs this code when it boots, and an autoscaler adds servers whenever the queue has a backlog. On busy days, some `invoices` runs never happen, although no job waits for more than ten minutes and none fails. Why?',
    listing: `await queue.upsertJobScheduler('invoices', {
  pattern: '0 * * * *',
  tz: 'UTC',
});`,
    answer: 'A new server replaces the overdue job with one for the next hour.',
    why: 'A backlog keeps the job waiting past its due time, and it also makes servers boot. Each upsert deletes the pending job and schedules the pattern’s next match, which by then is the following hour.',
    mistakes: {
      'Two servers upsert at the same moment and delete each other’s job.':
        'Each upsert deletes and replaces the job in one atomic script, so simultaneous calls still leave one pending job.',
      'Workers discard a cron job once its scheduled minute has passed.':
        'A worker runs a pending job however late it is. Something has to delete the job for that run to be lost.',
      'Each new server restarts the hour, counting from when it booted.':
        'A pattern follows the clock, so its runs stay on the hour no matter when a server boots.',
    },
  }),

  'gap-in-the-export': reasoning({
    prompt:
      'This job exports new orders every ten minutes. After the workers were down for 45 minutes, more than half an hour of orders was never exported. Which line needs to change?',
    listing: `await queue.setGlobalConcurrency(1);
await queue.upsertJobScheduler('export', { every: 600_000 });

async function handler() {
  const to = Date.now();
  const from = to - 600_000;
  await exportOrders(from, to);
}
new Worker(queue.name, handler, { connection });`,
    answer: 'Line 6 should start from where the last export ended.',
    why: 'After an outage, one overdue job runs and the other slots are skipped. A job that must cover every period has to store its progress and continue from there.',
    mistakes: {
      'Line 1 should allow several missed runs to start together.':
        'There are no missed runs waiting to start. A schedule has only one pending job, whatever the concurrency.',
      'Line 2 should use a cron pattern, which catches up.':
        'Cron patterns skip missed runs too. The worker always schedules the next run in the future.',
      'Line 5 should use the time that the job was due.':
        'The overdue job would then export the right ten minutes, but the skipped slots have no jobs, so their orders would still be missed.',
    },
  }),
};
