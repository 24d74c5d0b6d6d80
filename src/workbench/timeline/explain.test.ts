import { expect, test } from 'vitest';
import { tellStory } from '#engine/runtime/explain/testing/tell-story.ts';
import { runProgram } from '#engine/runtime/record/testing/run-program.ts';
import { describeTimeAfterRun, formatClock } from './clock.ts';

const THROW_429 = `async (job) => {
  if (job.attemptsStarted > 1) return;
  await queue.rateLimit(1500);
  throw Worker.RateLimitError();
}`;
const RATE_LIMITED =
  /rate-limited\. No attempt was used\. Waited 1\.5 s\. .* call to rateLimit\(\)\. Attempt 1: .* Completed/;

function flow(opts: string): string {
  return `const job = (name, opts) => ({ name, queueName: 'mail', opts: { jobId: name, ...opts } });
    await new FlowProducer(options).add({ ...job('bind'), children: [job('cover', ${opts}), job('pages')] });
    work(async ({ name }) => { await sleep(500); if (name === 'cover') await fail(); });`;
}

test.each([
  [
    /priority 1\. .* behind 2 jobs without a priority\./,
    'await add({ priority: 1 }); await add(); await add(); work();',
  ],
  [/1 job with a smaller priority number/, 'await add({ priority: 2 }); await add({ priority: 1 }); work();'],
  [/overdue for 4 s.* not due yet\. \[4 s\] No worker/, 'await add({ delay: 1000 }); await sleep(5000); work();'],
  [/overdue .* email #2\./, 'await add({ delay: 500 }); await add(); work();'],
  [
    /Removed at .* by the removeOnComplete limit of email #2, which applies to every completed job/,
    'await add({ lifo: true }); await queue.add("email", {}, { removeOnComplete: 1 }); work();',
  ],
  [/promoted it .* early/, 'await (await add({ delay: 5000 })).promote();'],
  [
    /\[3 s\] The queue was paused/,
    'await queue.pause(); await add(); work(); await sleep(3000); await queue.resume();',
  ],
  [
    /its limiter allowed no more/,
    'await add(); await add({ lifo: true }); work(undefined, { limiter: { max: 1, duration: 5000 } });',
  ],
  [RATE_LIMITED, `work(${THROW_429}, { limiter: { max: 50, duration: 1000 } }); await add();`],
  [RATE_LIMITED, `await queue.setGlobalRateLimit(100, 60_000); work(${THROW_429}); await add();`],
  [
    /^[^:]*(Postponed[^:]*){2}Attempt 1: .*“down”\. Failed on its only attempt\. .* attempts option is 1/,
    `await add({ attempts: 1 });
     work(async (job, token) => {
       if (job.attemptsStarted === 3) await fail();
       await job.moveToDelayed(Date.now() + 200, token);
       throw new DelayedError();
     });`,
  ],
  [
    /moveToWaitingChildren\(\)\. No attempt was used\. .* child email #2 had not finished.* Attempt 1/,
    `await add();
     work(async (job, token) => {
       if (job.parent || job.attemptsStarted > 1) return sleep(500);
       await add({ parent: { id: job.id, queue: job.queueQualifiedName } });
       if (await job.moveToWaitingChildren(token)) throw new WaitingChildrenError();
     });`,
  ],
  [/different queue: “{app}:v2:mails” rather than “{app}:v2:mail”/, `new Worker('mails', fail, options); await add();`],
  [/different prefix: “bull:mail”/, `work(fail, { prefix: 'bull' }); await add();`],
  [
    /global concurrency was 1, and it was taken up by email #\d and email #\d\./,
    `await queue.setGlobalConcurrency(1); await add(); await add(); await queue.add('x', {}); work(undefined, { concurrency: 20 });`,
  ],
  [/child cover had failed\. A parent waits until a failed child is retried and succeeds/, flow('{}')],
  [/cover failed, which the parent was set to ignore\. .* Completed/, flow('{ ignoreDependencyOnFailure: true }')],
  [/without running the handler.* a child with failParentOnFailure/, flow('{ failParentOnFailure: true }')],
  [/2 more adds were ignored as duplicates/, `work(); for (const _ of [1, 2, 3]) await add({ jobId: 'a' });`],
  [/no attempts option, and backoff does nothing/, 'await add({ backoff: 500 }); work(fail);'],
  [
    /attempt 1 of 3\. .* threw an UnrecoverableError/,
    `await add({ attempts: 3 }); work(async () => { throw new UnrecoverableError('no'); });`,
  ],
  [
    /“down”\. Backed off, due at 2.* Failed after 2 attempts\. .* none were left/,
    'await add({ attempts: 2, backoff: 2000 }); work(fail);',
  ],
  [/retried manually at 1.* Attempt 2/, 'const job = await add(); work(fail); await sleep(1000); await job.retry();'],
  [
    /due on Wed 31 Jan 2024, 02:30 UTC, 5 h 30 min after the start of the run\. The run ended 5 h 28 min before/,
    `await queue.upsertJobScheduler('nightly', { pattern: '30 2 * * *' }); work();`,
  ],
  [/its hash was left/, `await add({ delay: 500 }); await new Redis().zrem(queue.toKey('delayed'), '1');`],
])('explains %s', async (expected, source) => {
  expect(await tellStory(source)).toMatch(expected);
});

test('explains a stall by the fault that caused it, without counting an attempt', async () => {
  const story = await tellStory(
    ['await add(); work();', 'await sleep(900); work();'],
    [{ kind: 'kill', process: '0.js', at: 500 }],
  );
  expect(story).toMatch(/At 500 ms, 0.js was killed\. Its lock expired.* Attempt 1: 1.js/);
});

test.each([
  [{ kind: 'freeze', ms: 4000 }, /\[3\.5 s\] 1.js was frozen/],
  [{ kind: 'disconnect', ms: 4000 }, /\[3\.5 s\] 1.js was disconnected/],
  [{ kind: 'skew', ms: -4000 }, /\[4 s\] The clock of 1.js was behind/],
  [{ kind: 'kill' }, /because 1.js was killed at 500 ms/],
] as const)('explains a wait by the fault %j', async (fault, expected) => {
  const story = await tellStory(['await add({ delay: 1000 });', 'work();'], [{ ...fault, process: '1.js', at: 500 }]);
  expect(story).toMatch(expected);
  expect(story).not.toContain('unknown');
});

test('gives clock times in the zone of the run', async () => {
  const { spec, result } = await runProgram(['']);
  expect(formatClock({ ...spec, timeZone: 'Asia/Tokyo' }, 0)).toBe('Wed 31 Jan 2024, 06:00 GMT+9');
  expect(describeTimeAfterRun({ spec, result }, 1e17)).toMatch(/^\S+ years after the run ends$/);
});
