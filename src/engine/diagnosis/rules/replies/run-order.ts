import type { Reason } from '../../facts/next-job.ts';
import { LESSONS } from '../../lessons.ts';

/** The rules that decide which job runs next, in order of precedence. */
export const RUN_ORDER = {
  paused: {
    title: 'If the queue is paused, no new jobs start.',
    href: LESSONS.paused,
  },
  concurrency: {
    title: 'If the queue has reached its global `concurrency` limit, no new jobs start until an active job finishes.',
    href: LESSONS.concurrency,
  },
  'rate-limit': {
    title: 'If the queue is rate-limited, no new jobs start until the limit resets.',
    href: LESSONS.rateLimit,
  },
  wait: {
    title: 'Workers empty the `wait` list first, taking jobs from its right-hand end.',
    href: '/r4-03/zpopmin/#the-wait-list-comes-first',
  },
  due: {
    title: 'A delayed job that is due joins the back of `wait`.',
    href: '/r4-01/sweep-on-the-workers-path/',
  },
  'due-prioritized': {
    title: 'If the due job has a priority, it joins `prioritized` instead, behind other jobs with the same priority.',
    href: '/r4-01/sweep-on-the-workers-path/#being-due-doesnt-reserve-a-place-in-the-queue',
  },
  prioritized: {
    title: 'Once `wait` is empty, workers take the job with the lowest score in `prioritized`.',
    href: '/r4-03/',
  },
  'not-due': {
    title: 'If no job is ready, workers sleep until the next delayed job is due.',
    href: '/r4-01/sleep-until-the-head/',
  },
  empty: {
    title: 'If the queue is empty, workers sleep until a job is added.',
    href: '/r4-01/sleep-until-the-head/',
  },
} as const satisfies Record<Exclude<Reason, 'unknown'>, { title: string; href: string }>;
