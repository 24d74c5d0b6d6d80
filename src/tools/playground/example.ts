import { MINUTE } from '#lib/time.ts';
import { delayedScore, MAIL, prioritizedScore } from '#engine/queue/index.ts';
import { commandAction, type Action } from '#engine/replay/index.ts';
import { CLOCK_START } from '#workbench/prompt/cli.ts';

/** Where a reader who brings nothing starts: a small queue, with a key of each shape that a lesson draws. */
export const EXAMPLE: readonly Action[] = [
  ['RPUSH', MAIL.wait, 'receipt', 'digest'],
  delayed('welcome', MINUTE),
  delayed('survey', 3 * MINUTE),
  delayed('backup', 8 * MINUTE),
  ['SET', MAIL.pc, '3'],
  [
    'ZADD',
    MAIL.prioritized,
    ...ladder([
      ['invoice', 2],
      ['report', 1],
      ['resize', 2],
    ]),
  ],
  ['HSET', `${MAIL['']}invoice`, 'name', 'send', 'priority', '2', 'attempts', '1'],
].map(commandAction);

function delayed(job: string, delay: number): string[] {
  return ['ZADD', MAIL.delayed, String(delayedScore(CLOCK_START + delay, undefined)), job];
}

function ladder(jobs: readonly (readonly [job: string, tier: number])[]): string[] {
  return jobs.flatMap(([job, tier], index) => [String(prioritizedScore(tier, index + 1)), job]);
}
