import { seededRandom } from '#engine/redis/index.ts';
import { CLOSES, OPENS, type Job } from '../shared/data/jobs.ts';

const CROWD_SIZE = 10_000;
const random = seededRandom(1);
/** Ten thousand jobs that peak mid-axis, sorted by due time because that is the fastest order to add them in. */
export const CROWD: readonly Pick<Job, 'id' | 'due'>[] = shuffled(CROWD_SIZE).map((nth, at) => ({
  id: `job-${nth + 1}`,
  due: Math.floor(OPENS + (CLOSES - OPENS) * triangularQuantile((at + random()) / CROWD_SIZE)),
}));

/** A Fisher–Yates shuffle of the integers below `size`. */
function shuffled(size: number): number[] {
  const numbers = Array.from({ length: size }, (_, at) => at);
  for (let left = size - 1; left > 0; left -= 1) {
    const at = Math.floor(random() * (left + 1));
    [numbers[at], numbers[left]] = [numbers[left]!, numbers[at]!];
  }
  return numbers;
}

function triangularQuantile(part: number): number {
  return part < 0.5 ? Math.sqrt(part / 2) : 1 - Math.sqrt((1 - part) / 2);
}
