import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runProgram } from '../../record/testing/run-program.ts';
import { explainSpan, LESSONS } from './explain.ts';
import type { Run } from './layout.ts';

function explainFirstJob(run: Run): string {
  const job = run.result.record.jobs[0]!;
  return job.spans.map((_, i) => explainSpan(run, job, i).text).join(' ');
}

test.each([
  [
    /with priority 1, behind 2 jobs without a priority\./,
    'await add({ priority: 1 }); await add(); await add(); work();',
  ],
  [/1 job with a smaller priority number/, 'await add({ priority: 2 }); await add({ priority: 1 }); work();'],
  [/overdue .* No worker was running/, 'await add({ delay: 1000 }); await sleep(5000); work();'],
  [/overdue .* Other jobs were active/, 'await add({ delay: 500 }); await add(); work();'],
  [/promoted it .* early/, 'await (await add({ delay: 5000 })).promote();'],
  [/paused for 3/, 'await queue.pause(); await add(); work(); await sleep(3000); await queue.resume();'],
  [
    /rate-limited for/,
    'await add(); await add({ lifo: true }); work(undefined, { limiter: { max: 1, duration: 5000 } });',
  ],
  [
    /failed with “down”\. Backed off, due at 2.* Failed after 2 attempts/,
    'await add({ attempts: 2, backoff: 2000 }); work(fail);',
  ],
  [/its hash was left/, `await add({ delay: 500 }); await new Redis().zrem(queue.toKey('delayed'), '1');`],
])('explains %s', async (expected, source) => {
  expect(explainFirstJob(await runProgram([source]))).toMatch(expected);
});

test('explains a stall by the fault that caused it', async () => {
  const run = await runProgram(
    ['await add(); work();', 'await sleep(900); work();'],
    [{ kind: 'kill', process: '0.js', at: 500 }],
  );
  expect(explainFirstJob(run)).toMatch(/At 500 ms, 0.js was killed\. Its lock expired.* Attempt 2: 1.js/);
});

test('links only to lessons that exist', () => {
  for (const { path } of Object.values(LESSONS)) {
    const [page, anchor] = path.split('#');
    const [file] = globSync(`content${page!.slice(0, -1)}{,/index}.mdx`);
    expect(readFileSync(file!, 'utf8')).toContain(anchor ? `id="${anchor}"` : 'title:');
  }
});
