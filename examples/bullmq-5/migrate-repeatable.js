// Run this on BullMQ 5.81.6, because version 6 cannot read repeatable jobs.

// #region recipe
/** Replaces the repeatable job `key` with a job scheduler called `id`. */
async function migrateRepeatable(queue, key, id) {
  if ((await queue.getJobScheduler(id))?.next) {
    throw new Error(`The id ${id} is already in use.`);
  }
  // Only the pending job has the name, data and options.
  let job;
  for (let start = 0; !job; start += 1000) {
    const jobs = await queue.getDelayed(start, start + 999);
    if (jobs.length === 0) break;
    job = jobs.find((next) => next?.repeatJobKey === key && next.attemptsStarted === 0);
  }
  if (!(job?.opts.prevMillis > Date.now())) {
    throw new Error(`${key} has no future run. Is a worker running?`);
  }
  if ((await queue.getJobScheduler(key))?.iterationCount) {
    throw new Error(`${key} is already a scheduler.`);
  }

  // The last three options belong to this run alone.
  const { repeat, prevMillis, jobId, delay, timestamp, ...opts } = job.opts;
  const { pattern, every, tz, endDate, limit, count } = repeat;
  const schedule = {
    ...(every ? { every } : { pattern, tz }),
    startDate: every ? prevMillis : prevMillis - 1,
    endDate,
    limit: limit && limit - count + 1,
  };
  const template = { name: job.name, data: job.data, opts };
  const next = await queue.upsertJobScheduler(id, schedule, template);
  if (!next) throw new Error(`Could not schedule ${id}.`);

  await queue.removeRepeatableByKey(key);
  await queue.remove(job.id);
}
// #endregion
