import { jobKey, MAIL } from '#engine/queue/index.ts';
import { OPENS } from '#course/figures/shared/data/jobs.ts';
import type { Words } from '../quiz/question.ts';

/** When the job fails, in Unix ms. */
export const FAILS_AT = OPENS;

/** The commands that make a job active, with attempts that have failed already. */
export function makeActive(id: string, failures: number): Words[] {
  return [
    ['HSET', jobKey(MAIL, id), 'atm', failures],
    ['LPUSH', MAIL.active, id],
  ];
}

/** `once`, `twice`, `3 times`. */
export function times(number: number): string {
  return ['not at all', 'once', 'twice'][number] ?? `${number} times`;
}
