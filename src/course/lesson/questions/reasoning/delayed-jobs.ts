import { reasoning } from './reasoning.ts';

export const DELAYED_JOBS = {
  'snoozed-twice': reasoning({
    prompt:
      'Workers remove due reminders from a sorted set and send them. This function postpones a reminder, after checking with `ZSCORE` that it is still in the set. Occasionally, a reminder is sent at both its old time and its new one. Which change prevents that?',
    listing: [
      'async function snooze(id, dueAt) {',
      "  const score = await redis.zscore('reminders', id);",
      '  if (score === null) return; // already sent',
      "  await redis.zadd('reminders', dueAt, id);",
      '}',
    ].join('\n'),
    answer: 'Replace lines 2 to 4 with one `ZADD` that has the `XX` option.',
    why: 'A worker can take the reminder between the check and the `ZADD`, which then puts it back. `ZADD XX` checks and updates in one command, so nothing can happen in between.',
    mistakes: {
      'Send `ZREM` just before line 4, to delete the entry with the old time.':
        'A member only has one score, so `ZADD` leaves no old entry behind. If a worker has just taken the reminder, line 4 still puts it back.',
      'Put a mutex around `snooze()`, so that only one call runs at a time.':
        'The race is with a worker, not with another `snooze()`. A worker can still take the reminder between lines 2 and 4.',
      'Make the workers poll more often, so that they see the new score.':
        'Workers read the current scores on every poll. The trouble comes when one takes the reminder before the score has changed.',
    },
  }),

  'postponed-by-hand': reasoning({
    prompt:
      'A BullMQ job is due tomorrow. To make it run in an hour instead, you change its score in the delayed set with this code. The job runs within seconds. Why?',
    listing: ['const dueAt = Date.now() + 3_600_000;', "await redis.zadd('bull:mail:delayed', 'XX', dueAt, id);"].join(
      '\n',
    ),
    answer: 'The score is 4096 times too small, so it stands for a time in 1970.',
    why: 'BullMQ treats every delayed score as milliseconds × 4096. A plain timestamp divided by 4096 is only a few days after the start of 1970, so the job looks long overdue. `job.changeDelay()` calculates the right score for you.',
    mistakes: {
      'The score is in milliseconds, but BullMQ expects a time in seconds.':
        'BullMQ works in milliseconds. A time in seconds would be an even smaller score, and the job would still look overdue.',
      'The score has no tie-breaker, so the job sorts first in its millisecond.':
        'A tie-breaker only orders jobs that are due in the same millisecond. It can’t make a job run an hour early.',
      'The score changed, which makes Redis hand the job straight to a worker.':
        'Redis doesn’t hand out delayed jobs. A worker took this one because its new score fell within the range of due scores.',
    },
  }),

  'batch-claim': reasoning({
    prompt:
      'To save round trips, two workers claim due emails in batches with this code. Now and then, an email is sent twice. Why?',
    listing: [
      "const due = await redis.zrangebyscore('emails', '-inf', Date.now());",
      'if (due.length === 0) return;',
      "const count = await redis.zrem('emails', ...due);",
      'if (count > 0) await sendAll(due);',
    ].join('\n'),
    answer: 'Line 4 sends the whole batch, even if line 3 removed only part of it.',
    why: 'Suppose worker A reads one email, and worker B reads that one and a second that has just come due. A removes the first. B’s `ZREM` still returns 1 for the second, so B sends both. A count can’t tell you which members you removed.',
    mistakes: {
      'Line 3 can remove the same email for both workers if they call it together.':
        'Redis runs one command at a time, so only one `ZREM` can remove a given member. The trouble starts when the two workers read different batches.',
      'Line 1 has no lower bound, so it also returns emails that were already sent.':
        'An email is removed from the set before it is sent, so no later read can return it, whatever the bounds are.',
      'Line 3 is undone if a worker crashes, so its batch returns to the set.':
        'Redis doesn’t undo a `ZREM`. A crash after line 3 loses the unsent emails instead of repeating them.',
    },
  }),

  'woken-too-soon': reasoning({
    prompt:
      'In this hand-written queue, a producer wakes the worker through a marker. Occasionally, a job with a short delay still waits behind a longer one. Which change fixes that?',
    listing: [
      '// The producer',
      "await redis.zadd('marker', 0, 'wake');",
      "await redis.zadd('delayed', dueAt, id);",
      '// The worker, in a loop',
      'await runDueJobs();',
      'const seconds = await timeUntilHeadIsDue();',
      "await redis.bzpopmin('marker', seconds);",
    ].join('\n'),
    answer: 'Swap lines 2 and 3, so that the marker is written last.',
    why: 'The worker can wake up, read the old head and block again before line 3 adds the job. If the job is added first, the worker always reads the head again afterwards. BullMQ does both writes in one script.',
    mistakes: {
      'Block on `delayed` in line 7, so that no marker is needed.':
        '`BZPOPMIN` pops the head whether or not it is due, so the worker would take jobs early instead of sleeping.',
      'Use the job’s id in line 2, so that each wake-up is distinct.':
        'One member is enough to wake the worker. Whatever it is called, the worker can pop it and block again before the job exists.',
      'Repeat line 6, so that the head is read just before blocking.':
        'That only narrows the gap. Both reads can still happen before line 3 adds the job.',
    },
  }),

  'late-behind-export': reasoning({
    prompt:
      'A BullMQ queue has one worker, which runs one job at a time. Whenever it runs the hour-long `export` job, reminders stay `delayed` long after they are due. Which change gets them sent on time?',
    answer: 'Start a second worker, so that one is free during the export.',
    why: 'A free worker wakes when a reminder is due, promotes it and runs it. The reminders are late because nobody is free to run them, and staying `delayed` is only a symptom of that.',
    mistakes: {
      'Run a script every second that promotes the overdue reminders.':
        'The reminders would move from `delayed` to `wait`, and then stay there until the only worker finished the export.',
      'Give the reminders priority 1, so that they outrank the export.':
        'A priority decides which job a worker takes next. It never interrupts a job that is already running.',
      'Shorten the worker’s sleep, so that it sweeps the set more often.':
        'The worker isn’t asleep. It is running `export`, and it won’t ask for another job until that one finishes.',
    },
  }),

  'promoted-but-waiting': reasoning({
    prompt:
      'A BullMQ worker is working through 500 jobs in `wait`. You call `job.promote()` on a priority 1 job that is due tomorrow. The call succeeds, but 100 jobs later, yours still hasn’t run. Where is it?',
    answer: 'In `prioritized`, where it stays until `wait` is empty.',
    why: 'Promoting a job ends its delay, but doesn’t move it to the front. A job with a priority goes into `prioritized`, and workers only look there when `wait` is empty.',
    mistakes: {
      'In `delayed`, where it stays until the next sweep finds it.':
        '`job.promote()` moves the job itself, so it doesn’t need a sweep. The job left `delayed` before the call returned.',
      'At the front of `wait`, where it is skipped until tomorrow.':
        'A promoted job doesn’t go to the front, and its old due time no longer matters. It only has to wait its turn.',
      'At the back of `wait`, because it has lost its priority.':
        '`job.promote()` keeps a job’s priority, so only a job without one goes to `wait`.',
    },
  }),
};
