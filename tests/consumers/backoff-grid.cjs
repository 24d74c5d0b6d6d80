/** Settings under which a retry's timing depends on the order of replies. Times are in ms. */
const GRID = [1, 2, 5, 20].flatMap((concurrency) =>
  [100, 1000, 2000].flatMap((backoff) => [0, 1, 50, 300].map((work) => ({ concurrency, backoff, work }))),
);

/** Resolves with how late each of a job's two retries started. It uses nothing outside itself, so the lab can run it. */
async function measureRetries({ Queue, Worker }, connection, { concurrency, backoff, work }) {
  const name = `charges-${concurrency}-${backoff}-${work}`;
  const lateness = [];
  let due;
  const charge = async () => {
    if (due) lateness.push(Date.now() - due);
    if (work > 0) await new Promise((resolve) => setTimeout(resolve, work));
    due = Date.now() + backoff;
    if (lateness.length < 2) throw new Error('declined');
  };
  const queue = new Queue(name, { connection });
  const worker = new Worker(name, charge, { connection, concurrency });
  const completed = new Promise((resolve) => worker.once('completed', resolve));
  await queue.add('charge', {}, { attempts: 3, backoff });
  await completed;
  await Promise.all([worker.close(), queue.close()]);
  return lateness;
}

module.exports = { GRID, measureRetries };
