import { reasoning } from './reasoning.ts';

export const PRODUCTION = {
  'order-without-job': reasoning({
    prompt:
      'Accounts are stored in Postgres and jobs in Redis. The server that runs this code is sometimes killed without warning, and a few accounts never get set up. Which change guarantees that you get both the account and its job, or neither?',
    listing: `const account = await db.insertAccount(form);
await queue.add('set-up', { id: account.id });`,
    answer: 'Insert the job into a Postgres table, in the same transaction as the account.',
    why: 'A process can die between any two writes to different servers. Only a single transaction saves both or neither, and Redis can’t take part in it. The workers then take their jobs from that table.',
    mistakes: {
      'Run both lines inside a Postgres transaction, and commit it after line 2.':
        'A rollback doesn’t reach Redis. If the server dies just before the commit, you have a job for an account that doesn’t exist.',
      'Wrap line 2 in `try` and `catch`, and delete the account if it throws.':
        'A killed process doesn’t throw an error. It just stops, so the `catch` block never runs.',
      'Add the job with `attempts: 5` and a backoff, so that BullMQ retries it.':
        'Retries only help a job that is already in Redis. These jobs were never added.',
    },
  }),

  'test-that-proves-nothing': reasoning({
    prompt:
      'This test is meant to show that a retry can’t charge a card twice. It passes, but it still passes after you delete the idempotency key from the handler. Why?',
    listing: `bank.rejectNextRequest(); // Throws before charging.
await queue.add('charge', order, { attempts: 2 });
await vi.advanceTimersByTimeAsync(60_000);
expect(bank.charges).toHaveLength(1);`,
    answer: 'The first attempt fails before it charges, so there is nothing to repeat.',
    why: 'A retry is only dangerous when the work was done and the reply was lost. Make the fake bank record the charge and then throw.',
    mistakes: {
      'The fake clock is too fast, so the second attempt never gets to run.':
        'The first attempt charged nothing, so the one charge must have come from the retry.',
      'BullMQ remembers the job’s id, so it skips any work that is repeated.':
        'A job id stops a second `add()`. It does nothing for a retry, which runs the whole handler again.',
      'The job has no backoff, so both attempts count as a single request.':
        'Without a backoff, the retry just starts sooner. It is still a separate call to the bank.',
    },
  }),

  'line-that-loses-lock': reasoning({
    prompt:
      'A BullMQ worker with the default 30-second lock runs this handler. It never crashes, but every job ends with “Missing lock for job”. Which line is responsible?',
    listing: `async function handler(job) {
  const zip = await download(job.data.url); // 120 s
  const files = unzipSync(zip); // 45 s
  await Promise.all(files.map(upload)); // 60 s
}`,
    answer: 'Line 3, because no timer can fire while it is running.',
    why: 'The worker renews its lock from a timer. Timers keep firing while the handler awaits the network, but 45 seconds of synchronous work outlasts the lock.',
    mistakes: {
      'Line 2, because it takes four times as long as the lock lasts.':
        'The event loop is free during the download, so the worker keeps renewing the lock, however long it takes.',
      'Line 4, because the parallel uploads compete for one lock.':
        'The lock belongs to the job, and the uploads never touch it. They only wait for the network, so renewals would continue.',
      'No single line, because the whole job must fit in 30 seconds.':
        '`lockDuration` isn’t a time limit for the job. A job can run for hours as long as its worker keeps renewing the lock.',
    },
  }),

  'refund-twice': reasoning({
    prompt:
      'The payment service won’t act twice on the same `idempotencyKey`. Even so, a customer was refunded twice after a worker crashed in this handler. Which change prevents that without ever losing a refund?',
    listing: `async function handler(job) {
  const { returnId, amount } = job.data;
  const idempotencyKey = crypto.randomUUID();
  await payments.refund({ amount, idempotencyKey });
}`,
    answer: 'Build the key from `returnId` instead of from a random value.',
    why: 'Line 3 makes a new key on every run, so the second run looks like a different refund. The key has to identify the work, and be the same each time.',
    mistakes: {
      'Add the job with a `jobId` built from `returnId`, so that it is unique.':
        'A `jobId` only guards against adding the job twice. This job was added once, and ran again when its lock expired.',
      'Build the key from `returnId` and the time when the handler started.':
        'The second run starts at a different time, so it gets a different key and refunds the customer again.',
      'Set a Redis flag before line 4, and return early if it is already set.':
        'That prevents the repeat, but a crash between setting the flag and calling the service loses the refund.',
    },
  }),

  'ninety-percent-busy': reasoning({
    prompt:
      'Users start exports whenever they like, and every export is equally important. Your two workers are busy 90% of the time, and the queue empties several times an hour, but some exports wait for minutes before they start. What will shorten the waits most?',
    answer: 'Add a third worker, although the two already keep up.',
    why: 'A burst of exports forms a line, which only the spare capacity can clear. A third worker raises that from 0.2 of a worker to 1.2, so each line goes about six times as fast.',
    mistakes: {
      'Nothing will, because the workers still have 10% to spare.':
        'That 10% is the quiet periods, and idle time can’t be saved for a burst. With so little to spare, a line takes a long time to clear.',
      'Give every export priority 1, so that none is overtaken.':
        'Priorities only choose which job waits. If every job has the same one, they run in the same order and at the same times as before.',
      'Make the workers check for new exports more often.':
        'A free worker already starts a job immediately. These exports are waiting because both workers are busy.',
    },
  }),

  'ageing-under-overload': reasoning({
    prompt:
      'Every minute, 6 urgent jobs and 4 exports arrive, and the workers finish 8 jobs. Exports were falling behind, so you started scoring jobs by arrival time, plus 30 minutes for an export. Now urgent jobs wait longer every hour too. Why?',
    answer: 'The backlog is still growing, and old exports now sort ahead of new urgent jobs.',
    why: 'Ten jobs arrive for every eight that finish, so two more are left waiting each minute, whichever order they run in. Ageing shares that delay with the urgent jobs, and only more capacity removes it.',
    mistakes: {
      'The penalty is too short, and a two-hour penalty would stop all the waits from growing.':
        'A longer penalty only postpones the problem. Once the oldest export has waited two hours, urgent jobs start falling behind again.',
      'The workers now spend part of their time updating the scores of waiting jobs.':
        'No score is ever updated. An old job moves towards the front because newer jobs get higher scores.',
      'Scores rise with the clock, and a worker waits longer before it takes a high score.':
        'These scores only set the order. A free worker takes the lowest one immediately, however large it is.',
    },
  }),

  'full-of-delayed-jobs': reasoning({
    prompt:
      'Redis is refusing new jobs with an OOM error. It holds one BullMQ queue, whose jobs each carry 2 kB of data, and `getJobCounts()` returns this. Which step fixes that for the long term without losing any work?',
    listing: `{
  waiting: 12,
  delayed: 2_400_000,
  completed: 100,
  failed: 3,
}`,
    answer: 'Raise `maxmemory`, and put only an id in each new job.',
    why: 'Almost all the memory holds jobs that haven’t run yet, so nothing can safely be deleted. You need more memory now, on the primary and every replica, and smaller jobs from here on.',
    mistakes: {
      'Clean out the completed jobs, and set `removeOnComplete`.':
        'That is the usual cure, but there are only 100 completed jobs here. Retention never touches a delayed job.',
      'Switch to `allkeys-lru`, so that Redis drops unused keys.':
        'The errors would stop, but the unused keys are the delayed jobs’ hashes. Those jobs would run with empty data.',
      'Add more workers, so that the backlog is cleared sooner.':
        'Only 12 jobs are ready to run. A delayed job stays in memory until its due time, however many workers are idle.',
    },
  }),

  'failover-with-aof': reasoning({
    prompt:
      'Your Redis primary and its replica both have the append-only file (AOF) turned on. A call to `queue.add()` succeeds, and a moment later the primary’s machine dies. The replica takes over, but the job isn’t there. Why?',
    answer: 'The primary replied before the write had reached the replica.',
    why: 'Replication is asynchronous, and each server’s AOF only records the writes that it has received. The AOF protects you when the same server restarts, but not when another one takes over.',
    mistakes: {
      'The primary hadn’t yet flushed that write to the AOF on its disk.':
        'Flushing it wouldn’t have helped. The replica gets writes over the network, and never reads the primary’s AOF.',
      'The replica went back to its last snapshot when it took over.':
        'A replica doesn’t reload anything when it takes over. It carries on with the data that it has in memory.',
      'The client was still holding the command in its offline queue.':
        '`queue.add()` only succeeds once Redis has replied, so the command had already left the client and run on the primary.',
    },
  }),

  'silent-health-check': reasoning({
    prompt:
      '`checkHealth()` reports any job that has waited more than five minutes, and this alert fired correctly in a load test. One night, every handler hangs on a request with no timeout. Jobs pile up for hours, but nobody is paged. Why?',
    listing: `worker.on('completed', async () => {
  const problems = await checkHealth();
  if (problems.length > 0) await page(problems);
});`,
    answer: 'The check only runs when a job completes, and none does.',
    why: 'Line 1 makes the check depend on the thing that it is meant to watch. Run it on a timer, in a separate process.',
    mistakes: {
      'The hung jobs are active, so there is no waiting job to report.':
        'The hung jobs are active, but the jobs behind them are waiting. The check would have reported those if it had run.',
      'The pending requests block the event loop, so line 2 can’t finish.':
        'Awaiting a request leaves the event loop free. Line 2 would finish normally, but it is never reached.',
      'The hung jobs keep stalling, which resets the age of the queue.':
        'A worker that is only awaiting a request keeps renewing its locks, so nothing stalls, and the waiting jobs keep getting older.',
    },
  }),
};
