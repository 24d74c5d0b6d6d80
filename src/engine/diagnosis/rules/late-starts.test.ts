/** Runs BullMQ on the simulator, so that jobs can be minutes late without any real waiting. */
import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '#lib/time.ts';
import { serialiseSnapshot } from '../snapshot/schema.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { shareText } from '../testing/share-text.ts';
import { simulateSnapshot } from '../testing/simulate-snapshot.ts';
import { parseSnapshot } from '../testing/take-snapshot.ts';

const worker = (handler = '', options = '') =>
  `new Worker('mail', async (job, token) => { await sleep(job.data.ms ?? 10); ${handler} }, { connection, ${options} });`;
const reminders = (count = 20, options = '') =>
  `for (let i = 0; i < ${count}; i++) await queue.add('remind', {}, { delay: 3000, jobId: 'for-ada-' + i, ${options} });`;
const SLOW_DEPLOY = `await sleep(75_000); ${worker()}`;
const FORGET_EVENTS = `await redis.del('bull:mail:events');`;

function read(text) {
  const [{ diagnoses, vitals }] = diagnoseText(text).subjects;
  const [lead] = diagnoses;
  return {
    ...lead,
    verdict: `${lead.severity}: ${lead.id}`,
    evidence: lead.evidence.join(' '),
    sign: vitals.find(({ label }) => label === 'Jobs start promptly'),
  };
}
const diagnose = async (program, at = 80 * SECOND) => read(await simulateSnapshot(program, at));

describe('jobs that started late', () => {
  test.each([
    ['reminders after a slow deploy', reminders()],
    ['a single reminder', reminders(1)],
    ['reminders that were removed when they completed', reminders(20, 'removeOnComplete: true')],
    ['reminders with a priority', reminders(20, 'priority: 5')],
    [
      'reminders that 30 prompt jobs followed',
      `${reminders()} sleep(77_000).then(async () => { for (let i = 0; i < 30; i++) await queue.add('send', {}); });`,
    ],
    [
      'a scheduler’s run',
      `await queue.upsertJobScheduler('report', { every: 3_600_000, startDate: Date.now() + 3000 });`,
    ],
    [
      'a job that was moved to an earlier time',
      `await (await queue.add('remind', {}, { delay: 86_400_000 })).changeDelay(3000);`,
    ],
  ])('%s are reported after the queue has caught up, without a guess at the cause', async (_, setup) => {
    const result = await diagnose(setup + SLOW_DEPLOY);
    expect(result).toMatchObject({
      verdict: 'warning: started-late',
      title: expect.stringContaining('1 min 12 s'),
      sign: { state: 'worrying', value: 'A recent job started 1 min 12 s late' },
      lesson: '/r4-01/sweep-on-the-workers-path/#why-overdue-jobs-stay-delayed',
    });
    expect(result.evidence).toContain('has since caught up');
    expect(result.evidence).not.toMatch(/finished|paused|deploy/);
  });

  test.each([1, 20])('a long job is named as the cause when %i reminders waited for it', async (count) => {
    const program = `await queue.add('export', { ms: 75_000 }, { jobId: 'export' }); ${reminders(count)} ${worker()}`;
    const { verdict, evidence } = await diagnose(program);
    expect(verdict).toBe('warning: started-late');
    expect(evidence).toContain('when job `export` finished, after running for 1 min 15 s');
  });

  test('the first run of a scheduler, which is never delayed, is reported after later runs were prompt', async () => {
    const program = `await queue.upsertJobScheduler('report', { every: 5000 }); ${SLOW_DEPLOY}`;
    expect(await diagnose(program, 91 * SECOND)).toMatchObject({
      verdict: 'warning: started-late',
      title: 'A delayed job started 1 min 15 s late.',
    });
  });

  test('the longest wait is reported even if more than 20 late jobs followed it', async () => {
    const setup = `for (let i = 0; i < 50; i++) await queue.add('remind', {}, { delay: 2500 + 1000 * i });`;
    expect((await diagnose(setup + SLOW_DEPLOY)).title).toBe('Delayed jobs started up to 1 min 12 s late.');
  });

  test('a slow job is a warning if no worker was there, and a note if it only waited for one like it', async () => {
    const report = `await queue.add('report', { ms: 80_000 }, { delay: 3000 });`;
    expect((await diagnose(report + SLOW_DEPLOY, 160 * SECOND)).verdict).toBe('warning: started-late');
    expect((await diagnose(report + report + worker(), 165 * SECOND)).verdict).toBe('note: started-late');
  });

  test('jobs that a rate limit held back are late, and no job is blamed', async () => {
    const program = reminders(4) + worker('', 'limiter: { max: 1, duration: 25_200 }');
    const [{ diagnoses }] = diagnoseText(await simulateSnapshot(program, 80 * SECOND)).subjects;
    const { title, evidence, fix } = diagnoses.find(({ id }) => id === 'started-late');
    expect(title).toBe('A rate limit or an outage may have held delayed jobs back, and one started 1 min 15 s late.');
    expect(evidence.join(' ')).not.toContain('finished');
    expect(fix).toContain('limit');
  });

  test('a job that was promoted by hand isn’t late', async () => {
    const program = `${reminders(1, 'delay: 600_000')} ${worker()} await sleep(75_000); await queue.promoteJobs();`;
    expect((await diagnose(program)).verdict).toBe('healthy: healthy');
  });

  test('a pause is named as the cause', async () => {
    const program = `await queue.pause(); ${reminders()} ${worker()} await sleep(75_000); await queue.resume();`;
    expect((await diagnose(program)).evidence).toContain('The queue was paused');
  });

  test('a job that was promoted on time can still be late behind other jobs', async () => {
    const backlog = `for (let i = 0; i < 30; i++) await queue.add('send', { ms: 1000 });`;
    const { verdict, evidence } = await diagnose(backlog + reminders(1) + worker(), 35 * SECOND);
    expect(verdict).toBe('note: started-late');
    expect(evidence).toContain('joins the back of the line');
  });

  test('are forgotten once jobs have been starting promptly for a quarter of an hour', async () => {
    const program = `${reminders(3)} ${SLOW_DEPLOY} setInterval(() => queue.add('send', {}), 60_000);`;
    expect((await diagnose(program, 10 * MINUTE)).verdict).toBe('warning: started-late');
    expect((await diagnose(program, 17.5 * MINUTE)).verdict).toBe('healthy: healthy');
  });

  test('a redacted copy has the same verdict, without the ids', async () => {
    const program = `await queue.add('export', { ms: 75_000 }, { jobId: 'for-ada' }); ${reminders()} ${worker()}`;
    const redacted = await shareText(await simulateSnapshot(program, 80 * SECOND), 'paste', true);
    expect(redacted).not.toContain('for-ada');
    expect(read(redacted)).toMatchObject({
      verdict: 'warning: started-late',
      evidence: expect.stringContaining('finished'),
    });
  });
});

const EVERY_5_S = `setInterval(() => queue.add('send', {}), 5000);`;
const plainJobs = (count, options = '', data = '') =>
  `for (let i = 0; i < ${count}; i++) await queue.add('send', { ${data} }, { ${options} });`;
const upsert = (options = '') => `await queue.upsertJobScheduler('report', { every: 3_600_000, ${options} });`;
const AFTER_OUTAGE = 85 * SECOND;

describe('every start in the sample', () => {
  test.each([
    ['down', EVERY_5_S + SLOW_DEPLOY, 'For 1 min 10 s of that wait, no job started'],
    [
      'paused',
      `${EVERY_5_S} ${worker()} await queue.pause(); await sleep(75_000); await queue.resume();`,
      'was paused',
    ],
    ['busy', EVERY_5_S + plainJobs(1, '', 'ms: 75_000') + worker(), 'no job started'],
  ])(
    'shows that plain jobs waited while the worker was %s, although later ones were prompt',
    async (_, program, cause) => {
      const text = await simulateSnapshot(program, AFTER_OUTAGE + 500);
      const expected = {
        verdict: 'warning: started-late',
        title: 'A job waited 1 min 10 s before it started.',
        evidence: expect.stringContaining(cause),
        sign: { state: 'worrying', value: 'A recent job waited 1 min 10 s' },
      };
      expect(read(text)).toMatchObject(expected);
      expect(read(await shareText(text, 'paste', true))).toMatchObject(expected);
    },
  );

  test.each([
    ['a batch of quick jobs', plainJobs(80, '', 'ms: 1000'), AFTER_OUTAGE],
    ['a batch of slow jobs', plainJobs(8, '', 'ms: 70_000'), 565 * SECOND],
    ['a batch that is larger than the events that are read', plainJobs(800, '', 'ms: 100'), AFTER_OUTAGE],
  ])('makes the long waits of %s only a note', async (_, batch, at) => {
    expect(await diagnose(batch + worker(), at)).toMatchObject({
      verdict: 'note: started-late',
      evidence: expect.stringContaining('kept starting other jobs'),
    });
  });

  test('doesn’t report a batch that took under a minute, or under five run times', async () => {
    expect(await diagnose(plainJobs(51, '', 'ms: 1000') + worker(), 55 * SECOND)).toMatchObject({
      verdict: 'healthy: healthy',
      sign: { value: expect.stringContaining('at most 50 s') },
    });
    expect((await diagnose(plainJobs(3, '', 'ms: 40_000') + worker(), 125 * SECOND)).verdict).toBe('healthy: healthy');
  });

  test('leaves the lead to a rate limit that is still holding jobs back', async () => {
    const program = plainJobs(20) + worker('', 'limiter: { max: 5, duration: 70_000 }');
    expect((await diagnose(program, AFTER_OUTAGE)).id).toBe('worker-rate-limit');
  });

  test('leads with the long waits of plain jobs if a delayed job was only a little late', async () => {
    const program = `${EVERY_5_S} ${reminders(1, 'delay: 60_000')} ${SLOW_DEPLOY}`;
    expect(await diagnose(program, AFTER_OUTAGE)).toMatchObject({
      verdict: 'warning: started-late',
      title: expect.stringContaining('A job waited'),
    });
  });

  test.each([85, 90, 200])('shows that %i reminders were late, although 12 ordinary jobs followed', async (count) => {
    const program = `${reminders(count)} ${SLOW_DEPLOY} await sleep(5000); ${plainJobs(12)}`;
    expect(await diagnose(program, AFTER_OUTAGE)).toMatchObject({
      verdict: 'warning: started-late',
      title: expect.stringMatching(/^Delayed jobs started up to 1 min 1\d s late/),
    });
  });

  test.each([
    ['was delayed', upsert('startDate: Date.now() + 3000'), '1 min 12 s'],
    ['was never delayed', upsert(), '1 min 15 s'],
  ])('shows an overdue run that %s, although the app upserted its scheduler at boot', async (_, setup, lateness) => {
    expect(await diagnose(`${setup} await sleep(75_000); ${upsert()} ${worker()}`, AFTER_OUTAGE)).toMatchObject({
      verdict: 'warning: started-late',
      title: `A delayed job started ${lateness} late.`,
    });
  });

  test('doesn’t call an upserted run prompt if its earlier events are gone, unless its slot is recent', async () => {
    const program = `${upsert()} await sleep(75_000); ${FORGET_EVENTS} ${upsert()} ${worker()}`;
    expect((await diagnose(program, AFTER_OUTAGE)).sign).toMatchObject({
      state: 'unknown',
      value: expect.stringContaining('up to 1 min 15 s'),
    });
    expect((await diagnose(upsert() + worker(), 10 * SECOND)).verdict).toBe('healthy: healthy');
  });

  test('shows a reminder that one long export held up', async () => {
    expect(
      await diagnose(plainJobs(1, '', 'ms: 80_000') + reminders(1, 'removeOnComplete: true') + worker(), 90 * SECOND),
    ).toMatchObject({
      id: 'started-late',
      title: 'A delayed job started 1 min 17 s late.',
    });
    const slowReminder = `await queue.add('remind', { ms: 1e6 }, { delay: 3000 });`;
    expect((await diagnose(plainJobs(1, '', 'ms: 80_000') + slowReminder + worker(), 90 * SECOND)).verdict).toBe(
      'note: started-late',
    );
  });

  test('is prompt in a batch of 120 removed jobs, and the verdict says what it covers', async () => {
    const text = await simulateSnapshot(plainJobs(120, 'removeOnComplete: true') + worker(), 10 * SECOND);
    const result = read(text);
    expect(result.verdict).toBe('healthy: healthy');
    expect(result.sign.value).toBe('The 99 jobs that started in the last 9 s waited at most 1 s');
    expect(result.caveat).toMatch(
      /^Job starts were only checked for the last 9 s, so earlier lateness wouldn’t show\. .*skipped cron runs/,
    );
    expect(read(await shareText(text, 'paste', true))).toEqual(result);
  });

  test('uses a job’s hash if the events don’t say when it was added', async () => {
    const result = await diagnose(plainJobs(5) + FORGET_EVENTS + SLOW_DEPLOY, AFTER_OUTAGE);
    expect(result.title).toBe('A job waited 1 min 15 s before it started.');
    expect((await diagnose(plainJobs(600) + worker(), 10 * SECOND)).verdict).toBe('healthy: healthy');
  });

  test('is unknown without events or a hash, unless the jobs that are waiting are prompt', async () => {
    const program = plainJobs(600, 'removeOnComplete: true') + worker();
    expect(await diagnose(program, 10 * SECOND)).toMatchObject({
      severity: 'inconclusive',
      sign: { state: 'unknown' },
    });
    expect((await diagnose(program, 5 * SECOND)).sign).toMatchObject({
      state: 'fine',
      value: expect.stringContaining('not every wait is known'),
    });
  });

  test('of a snapshot from the earlier script is judged by the starts that it lists', async () => {
    const [late, prompt] = await Promise.all(
      [SLOW_DEPLOY, worker()].map(async (start) => {
        const snapshot = parseSnapshot(
          await simulateSnapshot(
            plainJobs(5) + start + `await sleep(3000); setInterval(() => queue.add('send', {}), 2000);`,
            81 * SECOND,
          ),
        );
        return read(serialiseSnapshot({ ...snapshot, waits: undefined }));
      }),
    );
    expect(late.id).toBe('started-late');
    expect(prompt).toMatchObject({ id: 'healthy', sign: { value: expect.stringContaining('The 12 jobs') } });
  });
});

/** Diagnoses a snapshot, and checks that its redacted copy gets the same verdict. */
async function diagnoseTwice(program, at) {
  const text = await simulateSnapshot(program, at);
  const [sent, redacted] = [read(text), read(await shareText(text, 'paste', true))];
  expect(redacted).toMatchObject({ verdict: sent.verdict, title: sent.title, fix: sent.fix, sign: sent.sign });
  return sent;
}

const urgentTraffic = (options) => `${plainJobs(4, options, 'ms: 130')}
  const traffic = setInterval(() => queue.add('send', { ms: 130 }, { ${options} }), 125);`;

describe.each([
  ['a plain job', ''],
  ['a delayed job', 'delay: 1000'],
])('the wait of %s', (_, delay) => {
  const add = (options = '') => `await queue.add('digest', {}, { jobId: 'digest', ${options} ${delay} });`;

  test.each(['priority: 1', ''])('is explained by the newer jobs that overtook it: %s', async (urgent) => {
    const program = `${add('priority: 10,')} ${urgentTraffic(urgent)} ${worker()} await sleep(75_000); clearInterval(traffic);`;
    expect(await diagnoseTwice(program, 85 * SECOND)).toMatchObject({
      id: 'started-late',
      evidence: expect.stringContaining('It has priority 10, and more urgent jobs overtook it'),
      lesson: expect.stringContaining('/production/starvation/'),
    });
  });

  test('is explained by the one long job that it waited for', async () => {
    const program = `await queue.add('export', { ms: 80_000 }, { jobId: 'export' }); ${add()} ${worker()}`;
    expect(await diagnoseTwice(program, 85 * SECOND)).toMatchObject({
      verdict: 'warning: started-late',
      evidence: expect.stringContaining('when job `export` finished, after running for 1 min 20 s'),
      fix: expect.stringContaining('long jobs their own queue'),
    });
  });

  test('isn’t blamed on a long job that ran beside a batch', async () => {
    const program = `${plainJobs(1, '', 'ms: 70_000')} ${plainJobs(70, '', 'ms: 1000')} ${add()} ${worker('', 'concurrency: 2')}`;
    expect((await diagnoseTwice(program, 75 * SECOND)).evidence).toContain('kept starting other jobs');
  });

  test.each([25, 55])('is a note after the only worker was down for %i s', async (seconds) => {
    const program = `${add()} await sleep(${seconds}_000); ${worker()}`;
    expect(await diagnoseTwice(program, (seconds + 5) * SECOND)).toMatchObject({
      verdict: 'note: started-late',
      sign: { state: 'unknown' },
    });
  });

  test('is a warning after an outage, although the worker that catches up has a limiter', async () => {
    const program = `${plainJobs(150, delay)} await sleep(75_000); ${worker('', 'limiter: { max: 20, duration: 1000 }')}`;
    expect((await diagnoseTwice(program, 78.5 * SECOND)).verdict).toBe('warning: started-late');
  });
});

test.each([
  ['promoted', `await (await queue.add('digest', {}, { priority: 9, delay: 3_600_000 })).promote();`],
  [
    'promoted before a delay that has since ended',
    `await (await queue.add('digest', {}, { priority: 9, delay: 60_000 })).promote();`,
  ],
  ['moved', `await (await queue.add('digest', {}, { priority: 9, delay: 3_600_000 })).changeDelay(100);`],
  [
    'retried',
    `await queue.add('digest', {}, { priority: 9, attempts: 2 });
    await (await new Worker('mail', null, { connection }).getNextJob('t')).moveToFailed(new Error(), 't', false);`,
  ],
  [
    'released by its child',
    `await new FlowProducer({ connection }).add({ name: 'digest', queueName: 'mail', opts: { priority: 9 }, children: [{ name: 'part', queueName: 'mail' }] });`,
  ],
])('the wait of a starving job that was %s is given as two bounds', async (_, setup) => {
  const text = await simulateSnapshot(`${setup} ${urgentTraffic('priority: 1')} ${worker()}`, 80.5 * SECOND);
  const bounds = expect.stringMatching(/has waited at least 1\d s \(and up to 1 min 2[01] s\)/);
  const expected = { id: 'starved', evidence: bounds, sign: { value: bounds } };
  expect(read(text)).toMatchObject(expected);
  expect(read(await shareText(text, 'paste', true))).toMatchObject(expected);
});

test('the upper bound of a late start allows for a job having been promoted early', async () => {
  const program = `await (await queue.add('digest', {}, { priority: 9, delay: 50_000 })).promote();
    ${urgentTraffic('priority: 1')} ${worker()} await sleep(75_000); clearInterval(traffic);`;
  expect((await diagnose(program, 85 * SECOND)).sign.value).toMatch(/at least \d+ s \(and up to 1 min [12]\d s\)/);
});

test('a late start from the previous script is still explained by the long job before it', async () => {
  const text = await simulateSnapshot(plainJobs(1, '', 'ms: 75_000') + reminders(1) + worker(), 80 * SECOND);
  const snapshot = parseSnapshot(text);
  const lateStarts = snapshot.lateStarts.map(({ id, at, promotion, runBefore }) => ({ id, at, promotion, runBefore }));
  expect(read(serialiseSnapshot({ ...snapshot, lateStarts }))).toEqual(read(text));
});

describe('jobs that are still waiting', () => {
  const SLOW_REMINDERS = `for (let i = 0; i < 5; i++) await queue.add('remind', { ms: 2000 }, { delay: 3000 });`;

  test('have waited since they were due, not since they were promoted', async () => {
    const [{ diagnoses }] = diagnoseText(await simulateSnapshot(SLOW_REMINDERS + SLOW_DEPLOY, 76.5 * SECOND)).subjects;
    expect(diagnoses.find(({ id }) => id === 'backlog').evidence).toContain(
      'The oldest sampled job has waited 1 min 13 s.',
    );
  });

  test('have waited since they were due, even if the sampled events are all newer', async () => {
    const program = `await queue.add('export', { ms: 1e6 }); ${reminders(1)}
      ${worker()} await sleep(78_000); ${FORGET_EVENTS} await queue.add('later', {}, { delay: 1e6 });`;
    expect((await diagnose(program)).sign).toMatchObject({ state: 'worrying' });
  });

  test('aren’t called starved for the time that they spent overdue', async () => {
    const program = `await queue.add('digest', {}, { delay: 1000, priority: 10 });
      for (let i = 0; i < 9; i++) await queue.add('remind', { ms: 200 }, { delay: 3000, priority: 1 });
      await sleep(600_000); ${worker()}`;
    const [{ diagnoses }] = diagnoseText(await simulateSnapshot(program, 601 * SECOND)).subjects;
    expect(diagnoses.map(({ id }) => id)).not.toContain('starved');
    expect(diagnoses[0].severity).toBe('warning');
  });

  test('are only a note if a polling worker always makes delayed jobs wait that long', async () => {
    const program = `setInterval(() => queue.add('remind', {}, { delay: 100 }), 5000);
      const poller = new Worker('mail', null, { connection });
      await poller.startStalledCheckTimer();
      setInterval(async () => {
        for (let job; (job = await poller.getNextJob('t', { block: false })); ) await job.moveToCompleted('', 't', false);
      }, 30_000);`;
    const [{ diagnoses }] = diagnoseText(await simulateSnapshot(program, 115 * SECOND)).subjects;
    expect(diagnoses.map(({ severity }) => severity)).toEqual(['note', 'note']);
  });
});

describe('a job that was postponed', () => {
  const POSTPONED = [
    ['changeDelay()', `await (await queue.add('remind', {}, { delay: 3000 })).changeDelay(75_000); ${worker()}`],
    [
      'moveToDelayed()',
      reminders(1) +
        worker(`if (job.attemptsStarted === 1) { await job.moveToDelayed(Date.now() + 72_000, token);
          throw Object.assign(new Error(), { name: 'DelayedError' }); }`),
    ],
    [
      'a backoff',
      reminders(1, 'attempts: 2, backoff: 72_000') + worker('if (job.attemptsMade === 0) throw new Error();'),
    ],
  ];

  test.each(POSTPONED)('by %s isn’t late', async (_, program) => {
    expect((await diagnose(program)).sign).toMatchObject({ state: 'fine' });
  });

  test.each(POSTPONED)('by %s has an unknown wait once its event is gone', async (_, program) => {
    const { severity, sign } = await diagnose(`${program} await sleep(30_000); ${FORGET_EVENTS}`);
    expect(sign).toMatchObject({ state: 'unknown', value: expect.stringContaining('uncertain') });
    expect(['note', 'inconclusive']).toContain(severity);
  });

  test('is prompt without its event if workers kept asking for jobs until it was promoted', async () => {
    const program = `${POSTPONED[0][1]} await sleep(30_000); ${FORGET_EVENTS} setInterval(() => queue.add('send', {}), 2000);`;
    expect((await diagnose(program)).verdict).toBe('healthy: healthy');
  });
});

describe('without the event that holds the due time', () => {
  test('a job that started at the end of its delay is prompt', async () => {
    const program = `await queue.add('remind', {}, { delay: 75_000 }); ${FORGET_EVENTS} ${worker()}`;
    expect((await diagnose(program)).verdict).toBe('healthy: healthy');
  });

  test.each([
    ['the events were trimmed', reminders() + FORGET_EVENTS],
    ['the batch is larger than the sample', reminders(600)],
  ])('jobs may have been late if %s', async (_, setup) => {
    expect(await diagnose(setup + SLOW_DEPLOY)).toMatchObject({
      verdict: 'note: started-late',
      title: expect.stringMatching(/may have started up to 1 min 1\d s late/),
      sign: { state: 'unknown' },
    });
  });

  test.each([20, 300])('%i removed jobs aren’t called prompt', async (count) => {
    const setup = reminders(count, 'removeOnComplete: true') + FORGET_EVENTS;
    expect(await diagnose(setup + SLOW_DEPLOY)).toMatchObject({ severity: 'inconclusive', sign: { state: 'unknown' } });
  });

  test.each(['', 'removeOnComplete: true'])(
    'a snapshot from the earlier script isn’t called healthy: %s',
    async (options) => {
      const snapshot = parseSnapshot(await simulateSnapshot(reminders(20, options) + SLOW_DEPLOY, 80 * SECOND));
      const older = JSON.parse(
        JSON.stringify(snapshot, (key, value) => (/^(?:promotion|lateStarts|waits)$/.test(key) ? undefined : value)),
      );
      expect(read(serialiseSnapshot(older)).sign.state).toBe('unknown');
    },
  );
});
