/** Queues that a limit or a pause held up, and that caught up a few seconds before the snapshot. */
import { describe, expect, test } from 'vitest';
import { SECOND } from '#lib/time.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { shareText } from '../testing/share-text.ts';
import { simulateSnapshot } from '../testing/simulate-snapshot.ts';

const worker = (options = '') => `new Worker('mail', (job) => sleep(job.data.ms ?? 10), { connection, ${options} });`;
const jobs = (count, options = '', data = '') =>
  `for (let i = 0; i < ${count}; i++) await queue.add('send', { ${data} }, { ${options} });`;
const limit = (max, ms) => `await queue.setGlobalRateLimit(${max}, ${ms});`;
const concurrency = (max) => `await queue.setGlobalConcurrency(${max});`;
const wait = (seconds) => `await sleep(${seconds * SECOND});`;
const traffic = (every) => `setInterval(() => queue.add('send', {}), ${every});`;

function read(text) {
  const [{ severity, id, title, evidence, fix }] = diagnoseText(text).subjects[0].diagnoses;
  return { verdict: `${severity}: ${id}`, title, evidence: evidence.join(' '), fix };
}

/** Also checks that a redacted copy gets the same verdict. */
async function diagnose(program, seconds) {
  const text = await simulateSnapshot(program, seconds * SECOND);
  const result = read(text);
  expect(read(await shareText(text, 'paste', true))).toMatchObject({ ...result, evidence: expect.any(String) });
  return result;
}

const GLOBAL_LIMIT = {
  verdict: 'note: started-late',
  title: expect.stringMatching(/^The global rate limit held/),
  fix: expect.stringContaining('setGlobalRateLimit'),
};
const LIMIT_IN_USE = 'The `limiter` key shows that a rate limit is in use, but not whether it was reached then.';
const UNSEEN = /The events cover only the last \d+ s of that wait\. /;
const OUTAGE = { title: expect.not.stringContaining('limit'), fix: expect.stringMatching(/^Check in your logs/) };

describe.each([
  ['plain', ''],
  ['delayed', 'delay: 1000'],
])('%s jobs', (_, delay) => {
  const twoBatches = (options) => worker(options) + jobs(10, delay) + wait(8) + jobs(5, delay);

  test('that waited for the next window of a global rate limit are a note that names it', async () => {
    expect(await diagnose(limit(10, 60_000) + twoBatches(), 65)).toMatchObject({
      ...GLOBAL_LIMIT,
      title: expect.stringMatching(/^The global rate limit held .* 5[12] s/),
      evidence: expect.stringContaining('10 jobs every 1 min'),
    });
  });

  test.each([
    ['several long gaps', limit(10, 60_000) + jobs(25, delay), 125],
    ['many short gaps', limit(3, 2000) + jobs(75, delay), 54],
    ['one job in each window', limit(1, 4000) + jobs(20, delay), 82],
    ['jobs that run for most of the window', limit(10, 60_000) + jobs(11, delay, 'ms: 5000'), 68],
    ['more starts than the events hold', limit(3, 200) + jobs(1000, delay), 70],
  ])('name a global rate limit that left %s', async (_case, setup, seconds) => {
    expect(await diagnose(setup + worker(), seconds)).toMatchObject(GLOBAL_LIMIT);
  });

  test('that waited for a worker’s limiter are a note with both causes, until its counter expires', async () => {
    const program = twoBatches('limiter: { max: 10, duration: 60_000 }');
    expect(await diagnose(program, 65)).toMatchObject({
      verdict: 'note: started-late',
      title: expect.stringMatching(/^A rate limit or an outage may have held/),
    });
    expect(await diagnose(program, 125)).toMatchObject(OUTAGE);
  });

  test.each([
    [
      'was busy with one long job after another',
      jobs(3, '', 'ms: 14_000') + jobs(4, '', 'ms: 8500') + jobs(8, delay),
      80,
    ],
    ['ran one long job among short ones', jobs(1, '', 'ms: 30_000') + jobs(48, '', 'ms: 1000') + jobs(8, delay), 82],
  ])('get the same verdict with a generous limiter as without it, if the worker %s', async (_case, setup, seconds) => {
    const without = await diagnose(setup + worker(), seconds);
    expect(without.verdict).toMatch(delay ? 'warning: started-late' : 'started-late');
    const result = await diagnose(setup + worker('limiter: { max: 1000, duration: 60_000 }'), seconds);
    expect(result).toEqual({ ...without, evidence: expect.stringContaining(LIMIT_IN_USE) });
    expect(result.evidence.replace(` ${LIMIT_IN_USE}`, '')).toBe(without.evidence);
  });

  test.each([2000, 60_000])(
    'are only called expected after an 80-second outage if the limiter’s window is that long, and not %i ms',
    async (window) => {
      const setup = traffic(1000) + jobs(15, delay) + wait(80);
      const without = await diagnose(setup + worker(), 85);
      const result = await diagnose(setup + worker(`limiter: { max: 1000, duration: ${window} }`), 85);
      expect(without).toMatchObject({ ...OUTAGE, verdict: 'warning: started-late' });
      expect(result).toMatchObject({ verdict: without.verdict, title: without.title });
      expect(result.evidence.replace(` ${LIMIT_IN_USE}`, '')).toBe(without.evidence);
      expect(result.fix.replace(without.fix, '')).toMatch(
        /^If .+, and its window is at least 1 min (19|20) s, this wait is expected, and adding workers won’t help\. $/,
      );
    },
  );

  test('in a large batch with a short deploy in it keep the batch as a cause', async () => {
    const program = `${jobs(70, delay, 'ms: 1000')} const first = ${worker()} ${wait(30)} await first.close(); ${wait(20)}`;
    expect(await diagnose(program + worker(), 95)).toMatchObject({
      evidence: expect.stringMatching(/with gaps of up to 2[01] s/),
      fix: expect.stringMatching(/^A long wait is normal behind a large batch, but/),
    });
  });

  test('behind a worker’s limiter with a short window mention it as evidence and in the advice', async () => {
    expect(await diagnose(jobs(70, delay) + worker('limiter: { max: 5, duration: 5000 }'), 68)).toMatchObject({
      title: expect.not.stringContaining('limit'),
      evidence: expect.stringContaining(LIMIT_IN_USE),
      fix: expect.stringMatching(/^If the queue’s traffic reaches the limit, this wait is expected.+ large batch/),
    });
  });

  describe('whose wait is mostly older than the events', () => {
    const CHECK_LOGS = expect.stringMatching(/^For the rest of the wait, check in your logs/);

    test.each([
      ['an outage', jobs(600, delay) + wait(85), 117],
      ['a campaign', jobs(1500, delay), 78],
    ])('get the global rate limit only as a possible cause after %s', async (_case, setup, seconds) => {
      expect(await diagnose(limit(20, 1000) + setup + worker(), seconds)).toEqual({
        verdict: 'note: started-late',
        title: expect.stringMatching(/^A rate limit or an outage may have held/),
        evidence: expect.stringMatching(new RegExp(`${UNSEEN.source}.+ 20 jobs every 1 s`)),
        fix: CHECK_LOGS,
      });
    });

    test('are not called expected under a worker’s limiter, because an outage could be unseen', async () => {
      const program = jobs(600, delay) + wait(85) + worker('limiter: { max: 20, duration: 1000 }') + traffic(500);
      expect(await diagnose(program, 118)).toMatchObject({
        evidence: expect.stringMatching(new RegExp(`${UNSEEN.source}.+ a rate limit is in use`)),
        fix: expect.not.stringContaining('expected'),
      });
    });

    test('get the global concurrency only as a possible cause', async () => {
      const program = concurrency(2) + jobs(600, delay, 'ms: 100') + wait(85) + worker('concurrency: 5');
      expect(await diagnose(program, 119)).toMatchObject({
        evidence: expect.stringMatching(new RegExp(`${UNSEEN.source}.+ global concurrency limit`)),
        fix: CHECK_LOGS,
      });
    });
  });

  test.each([
    ['was never reached', limit(1000, 60_000) + jobs(15, delay) + wait(45), 50, 'note'],
    ['was never reached', limit(1000, 60_000) + jobs(15, delay) + wait(75), 80, 'warning'],
    ['was only reached afterwards', limit(3, 2000) + jobs(150, delay) + wait(75), 178, 'warning'],
  ])('get the advice for an outage under a limit that %s (%#)', async (_case, setup, seconds, severity) => {
    const result = await diagnose(setup + worker(), seconds);
    expect(result).toMatchObject({ ...OUTAGE, verdict: `${severity}: started-late` });
  });

  test.each([
    ['slow workers never reached', limit(1, 1000) + jobs(50, delay, 'ms: 1500') + worker()],
    ['was set after they had run', jobs(50, delay, 'ms: 1500') + worker() + wait(77) + limit(10, 60_000)],
  ])('don’t name a limit that %s', async (_case, program) => {
    const { verdict, title, evidence } = await diagnose(program, 80);
    expect(verdict).toContain('started-late');
    expect(title + evidence).not.toContain('limit');
  });

  test.each([
    [1, 10, 'Only 1 job can be active', 'Adding workers won’t help'],
    [2, 10, 'Only 2 jobs can be active', 'Adding workers won’t help'],
    [5, 1, 'finished, after running', 'or add workers'],
  ])('behind long jobs, under a global concurrency of %i with %i slots: %s', async (max, slots, cause, advice) => {
    const long = jobs(Math.min(max, slots), '', 'ms: 70_000');
    const { evidence, fix } = await diagnose(
      concurrency(max) + long + jobs(3, delay) + worker(`concurrency: ${slots}`),
      74,
    );
    expect([evidence, fix]).toEqual([expect.stringContaining(cause), expect.stringContaining(advice)]);
  });
});

test('a job that others overtook under a global concurrency doesn’t get the advice to add workers', async () => {
  const program = concurrency(1) + jobs(1, 'priority: 9') + wait(1) + jobs(70, 'priority: 1', 'ms: 1000');
  const { evidence, fix } = await diagnose(program + worker('concurrency: 10'), 75);
  expect(evidence).toMatch(/overtook it.*global concurrency limit/);
  expect(fix).toContain('Adding workers won’t help');
});

test('a pause is named although more than 100 jobs have finished since', async () => {
  const program = `${worker()} ${traffic(500)} ${wait(5)} await queue.pause(); ${wait(70)} await queue.resume();`;
  expect((await diagnose(program, 80)).evidence).toContain('The queue was paused');
});

test('a wait that a pause explains is not called expected under a worker’s limiter', async () => {
  const program = `${worker('limiter: { max: 1000, duration: 2000 }')} ${traffic(1000)} ${wait(5)}
    await queue.pause(); ${wait(70)} await queue.resume();`;
  expect(await diagnose(program, 80)).toMatchObject({
    evidence: expect.stringMatching(/The queue was paused.+ a rate limit is in use/),
    fix: expect.stringMatching(/^No job starts during a pause/),
  });
});

test('a wait is not called expected under a worker’s limiter if an earlier script measured no gap', async () => {
  const program = traffic(1000) + jobs(15) + wait(80) + worker('limiter: { max: 1000, duration: 2000 }');
  const { queueSnapshot } = JSON.parse(await simulateSnapshot(program, 85 * SECOND));
  Object.assign(queueSnapshot.waits.plain, { longestGap: undefined, seenFor: undefined });
  expect(read(JSON.stringify({ queueSnapshot }))).toMatchObject({
    evidence: expect.stringContaining(`doesn’t show what the workers did meanwhile. ${LIMIT_IN_USE}`),
    fix: expect.stringMatching(/^A long wait is normal behind a large batch/),
  });
});

test('if a pause is older than the events, the finding says how little of the wait they cover', async () => {
  const program = `await queue.pause(); ${jobs(600)} ${worker()} ${wait(75)} await queue.resume();`;
  expect(await diagnose(program, 86)).toMatchObject({
    evidence: expect.stringMatching(UNSEEN),
    fix: expect.stringMatching(/^A long wait is normal behind a large batch.+ your logs/),
  });
});

test('an outage isn’t called a pause because the application calls resume() when it starts', async () => {
  const program = `const first = ${worker()} ${traffic(500)} ${wait(5)} await first.close(); ${wait(90)}
    await queue.resume(); ${worker()}`;
  expect(await diagnose(program, 100)).toMatchObject(OUTAGE);
});

test('a punctual queue stays healthy, although it briefly reaches its limits', async () => {
  const program = `${limit(3, 2000)} ${concurrency(1)} ${worker()} for (;;) { ${jobs(8)} ${wait(10)} }`;
  expect((await diagnose(program, 77)).verdict).toBe('healthy: healthy');
});

test.each([
  [
    limit(10, 60_000) + jobs(15),
    'A rate limit or an outage may have held',
    { longestGap: 59_900, runBefore: undefined },
  ],
  [concurrency(1) + jobs(1, '', 'ms: 62_000') + jobs(1), 'Adding workers won’t help', {}],
])('a snapshot from the earlier script gets what it can show: %#', async (setup, words, earlier) => {
  const { queueSnapshot } = JSON.parse(await simulateSnapshot(setup + worker(), 65 * SECOND));
  Object.assign(queueSnapshot.waits.plain, { seenFor: undefined, limitedFor: undefined, fullFor: undefined }, earlier);
  const { title, fix } = read(JSON.stringify({ queueSnapshot }));
  expect(title + fix).toContain(words);
});
