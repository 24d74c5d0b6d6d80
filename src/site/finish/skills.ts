/** What the course teaches, and how much of it a reader has shown that they can do. */
import type { Progress } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import { isDone, markOf, type Routes, type Stop } from '#progress/stops.ts';

export interface Skill {
  readonly text: string;
  /** The stops that teach it. In the full course, a module's or a page's URL stands for the stops within it. */
  readonly urls: readonly string[];
}

const CORE: readonly Skill[] = [
  {
    text: 'Schedule a job with a sorted set, and tell a worker when to wake up',
    urls: ['/basics/', '/r4/', '/build/#step-1', '/build/#step-3'],
  },
  {
    text: 'Stop two workers from taking the same job',
    urls: ['/r4-01/zrangebyscore-promotion/', '/build/#step-2'],
  },
  {
    text: 'Run urgent jobs first, and equally urgent ones in order of arrival',
    urls: ['/r4-03/', '/build/#step-4', '/r4-03/fifo-within-a-tier/', '/build/#step-5', '/r4-03/zpopmin/'],
  },
  { text: 'Recover a job after its worker crashes', urls: ['/production/at-least-once/', '/build/#step-6'] },
  {
    text: 'Find out why a job ran twice, and make its handler safe to repeat',
    urls: ['/production/at-least-once/', '/on-call/#refunds'],
  },
];

const FULL: readonly Skill[] = [
  { text: 'Work out why a delayed job ran late', urls: ['/r4-01/'] },
  { text: 'Repeat a job on a schedule, without duplicates', urls: ['/r4-02/'] },
  { text: 'Pack two numbers into a score, and rank players on a leaderboard', urls: ['/r4-03/', '/r4-05/'] },
  { text: 'Retry failed jobs with backoff and jitter', urls: ['/r4-04/'] },
  { text: 'Size, monitor and test a queue, and keep it running in production', urls: ['/production/'] },
  { text: 'Diagnose a broken queue from its logs and keys, and fix it', urls: ['/r4-06/', '/on-call/'] },
];

/** The full course's skills cover the stops that are not on the core path. */
export const SKILLS: Readonly<Record<Route, readonly Skill[]>> = { core: CORE, full: FULL };

export function stopsOf({ urls }: Skill, route: Route, { core, full }: Routes): Stop[] {
  if (route === 'core') return core.filter(({ url }) => urls.includes(url));
  return full.filter(
    ({ url }) => urls.some((start) => url.startsWith(start)) && !core.some((stop) => stop.url === url),
  );
}

/** How far a reader has got with a skill. “You can do this” takes its coding tasks, or its questions if it has none. */
export function rateSkill(progress: Progress, stops: readonly Stop[]): string {
  const tasks = stops.filter(({ goal }) => goal);
  if ((tasks.length > 0 ? tasks : stops).every((stop) => markOf(progress, stop) === 'passed')) return 'You can do this';
  return stops.every((stop) => stop.goal || isDone(progress, stop)) ? 'Ready to practise' : 'Still to learn';
}
