/** What the core path teaches, and how much of it a reader has shown that they can do. */
import type { Progress } from '#progress/progress.ts';
import { isDone, type Stop } from '#progress/stops.ts';

/** Between them, the skills cover every stop of the core path. */
export const SKILLS: readonly { readonly text: string; readonly urls: readonly string[] }[] = [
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

/** How far a reader has got with a skill. Only passing its coding tasks earns “You can do this”. */
export function rateSkill(progress: Progress, stops: readonly Stop[]): string {
  const hasDone = (some: readonly Stop[]): boolean => some.every((stop) => isDone(progress, stop));
  if (hasDone(stops.filter(({ goal }) => goal))) return 'You can do this';
  return hasDone(stops.filter(({ goal }) => !goal)) ? 'Ready to practise' : 'Still to learn';
}
