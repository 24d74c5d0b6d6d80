import { fireTime, SCORES_PER_MS } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import type { Outcome } from '#ui/drawing/cast/index.ts';
import { least } from 'd3-array';
import { MINE } from './scenario.ts';

/** Says which part of the score orders the reader's job and its nearest neighbour, if it has one. */
export function judge(score: number, jobs: readonly ScoredMember[]): Outcome | undefined {
  const others = jobs.filter(({ member }) => member !== MINE);
  const other = least(others, (job) => Math.abs(job.score - score));
  if (!other) return undefined;
  if (other.score === score) return { text: 'The scores tie', caption: 'Redis sorts the jobs by name', tone: 'lost' };
  const first = other.score < score ? other.member : MINE;
  if (fireTime(other.score) !== fireTime(score))
    return { text: 'The due time decides', caption: `${first} runs first because it is due earlier`, tone: 'due' };
  const slots = [score, other.score].map((each) => each % SCORES_PER_MS).toSorted((a, b) => a - b);
  return {
    text: 'The tie-breaker decides',
    caption: `${first} is first: same time, but ${slots.join(' < ')}`,
    tone: 'arrival',
  };
}
