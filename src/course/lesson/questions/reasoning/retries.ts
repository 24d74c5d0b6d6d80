import { reasoning } from './reasoning.ts';

export const RETRIES = {
  'never-retried': reasoning({
    prompt: 'During an outage, this worker logs one error for each contact and never tries again. Why?',
    listing: `await queue.add('sync', contact, { attempts: 5, backoff: 10_000 });

new Worker(queue.name, async (job) => {
  try {
    await crm.save(job.data);
  } catch (error) {
    console.error(error);
    return false;
  }
}, { connection });`,
    answer: 'The handler catches the error, so the job counts as completed.',
    why: 'BullMQ retries a job only if its handler throws. This handler returns, so the job moves to `completed`. Rethrow the error after logging it.',
    mistakes: {
      'Returning `false` fails the job and cancels its other attempts.':
        'BullMQ stores the return value without interpreting it. To fail a job permanently, you would throw an `UnrecoverableError`.',
      'The `attempts` option belongs on the worker, not on the job.':
        '`attempts` is a job option, and line 1 sets it correctly.',
      'The backoff has no `type`, so the retry is never scheduled.':
        'A plain number is a fixed backoff. Even with no backoff at all, a failed job would be retried.',
    },
  }),

  'outlast-the-outage': reasoning({
    prompt:
      'A webhook job has 20 attempts and an exponential backoff that starts at one second. It must survive a 12-hour outage, and be delivered within about five minutes of the recovery. Which change meets both needs?',
    answer: 'Cap the delay at five minutes, and allow 200 attempts.',
    why: 'The cap limits the wait after the recovery, and the number of attempts decides how long the job keeps trying. With both changes, it keeps trying for about 16 hours.',
    mistakes: {
      'Cap the delay at five minutes, and keep the 20 attempts.':
        'Shorter delays use up the attempts sooner. With that cap, the 20th attempt fails less than an hour into the outage.',
      'Leave the backoff as it is, and allow 200 attempts.':
        'The job already has enough attempts. After 12 hours, the gap between two of them is about nine hours.',
      'Start the backoff at five minutes, and allow 200 attempts.':
        'Only the first delay is five minutes. It still doubles after every attempt, until it is about as long as the outage.',
    },
  }),

  'herd-despite-random': reasoning({
    prompt:
      'One worker uses this custom backoff strategy. When 500 jobs fail together, their retries still arrive together. Which change spreads them out?',
    listing: `const factor = 1 - 0.5 * Math.random();

function backoffStrategy(attemptsMade) {
  const delay = Math.min(1000 * 2 ** attemptsMade, 60_000);
  return Math.floor(delay * factor);
}`,
    answer: 'Move line 1 inside the function.',
    why: 'Line 1 runs once, when the worker starts, so every job gets the same “random” delay. Each retry needs its own random number.',
    mistakes: {
      'Change 0.5 to 1 on line 1.':
        'That widens the range that the factor is drawn from, but all 500 jobs still share one factor.',
      'Raise the base delay on line 4.': 'The retries would arrive later, but still all at the same time.',
      'Set `jitter` in each job’s backoff.':
        'Only the built-in strategies apply `jitter`. BullMQ uses whatever a custom strategy returns.',
    },
  }),

  'postponed-in-a-loop': reasoning({
    prompt:
      'When its quota runs out, an API reports the reset time in Unix seconds. This handler should wait until then, but it calls the API hundreds of times a second. Which change makes it wait?',
    listing: `async function translate(job, token) {
  const reply = await api.translate(job.data);
  if (!reply.isOverQuota) return reply.text;
  await job.moveToDelayed(reply.resetAt, token);
  throw new DelayedError();
}`,
    answer: 'Pass `reply.resetAt * 1000` on line 4.',
    why: '`moveToDelayed` takes a timestamp in milliseconds. Read that way, a time in seconds falls in January 1970, so the job is due again immediately.',
    mistakes: {
      'Pass the milliseconds left until the reset on line 4.':
        'That is how the `delay` option works, but `moveToDelayed` takes a point in time. A duration is also read as a date in 1970.',
      'Give the job a fixed backoff of one minute.':
        'A backoff applies after a failed attempt, and a `DelayedError` doesn’t count as a failure.',
      'Return on line 5 instead of throwing.':
        'The job would still be due immediately, and the worker would also try to complete a job that it has already given up.',
    },
  }),
};
