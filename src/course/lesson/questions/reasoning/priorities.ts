import { reasoning } from './reasoning.ts';

export const PRIORITIES = {
  'priority-has-no-effect': reasoning({
    prompt:
      'This queue uses priorities from 1 to 5, and its worker always takes the lowest score. You add ten jobs with mixed priorities, and they run in exactly the order you added them. Why?',
    listing: `const arrival = await nextArrivalNumber(); // 1, 2, 3…
const score = arrival * 100 + priority;
await redis.zadd('jobs', score, id);`,
    answer: 'The arrival number is multiplied, so it outweighs the priority.',
    why: 'The field that you multiply sorts first. Here, each arrival adds 100 and a priority adds at most 5, so no job can overtake an older one. Multiply the priority instead, by more than any arrival number: `priority * 2 ** 32 + arrival`.',
    mistakes: {
      'The multiplier is too small to keep five priorities apart.':
        'A larger multiplier would only spread the arrivals further apart. Look at which field is being multiplied.',
      'The priority is added, when it needs to be subtracted.':
        'Subtracting 1 to 5 still can’t close the gap of 100 between one arrival and the next.',
      'A sorted set keeps its members in the order they were added.':
        'A sorted set orders its members by score. These jobs only stay in arrival order because their scores rise with each arrival.',
    },
  }),

  'multiplier-too-large': reasoning({
    prompt:
      'To rule out overflow, a colleague changes a queue’s score to `priority * 1e18 + arrival`. Priorities 1 to 5 still run in the right order, but jobs with the same priority now often run in order of name. Why?',
    answer: 'The scores are so large that nearby ones round to the same value.',
    why: 'A score is a double, which only holds every integer up to 2⁵³, or about 9 × 10¹⁵. At 10¹⁸, its values are 128 apart, so consecutive arrivals tie and Redis sorts them by name.',
    mistakes: {
      'The arrival numbers now overflow into the next priority’s range.':
        'Overflow happens when the multiplier is too small, and it mixes up the priorities. Here, the priorities are still in order.',
      'JavaScript cuts the result of a multiplication down to 32 bits.':
        'Only the bitwise operators, such as `<<`, work on 32 bits. Multiplication uses doubles, just as Redis does.',
      'The scores are too large for a 64-bit integer, so they wrap around.':
        'A score is a floating-point number, so it doesn’t wrap around. It loses its lowest digits instead.',
    },
  }),

  'second-server-jumps-ahead': reasoning({
    prompt:
      'This code kept each priority first in, first out on one server. Then you started a second server, and its new jobs overtook hour-old jobs with the same priority. Which change would have prevented that?',
    listing: `let counter = 0;

async function addJob(id, priority) {
  const arrival = ++counter;
  const score = priority * 2 ** 32 + arrival;
  await redis.zadd('jobs', score, id);
}`,
    answer: 'On line 4, call `INCR` on a key that both servers share.',
    why: 'Each process has its own `counter`, so the new server starts again from 1 and its jobs look older. Arrival numbers can only be compared if they come from the same counter.',
    mistakes: {
      'On line 4, call `INCR` on a separate key for each server.':
        'That would survive a restart, but the new server’s key would still start at 1, far below the other server’s.',
      'On line 5, use a larger multiplier to make room for both.':
        'The multiplier keeps different priorities apart. Within one priority, the new server’s arrival numbers would still be lower.',
      'On line 6, run `ZADD` in a Lua script to make it atomic.':
        'A single `ZADD` is already atomic. The score is wrong before it reaches Redis.',
    },
  }),

  'starved-thumbnails': reasoning({
    prompt:
      'Ten workers each finish one job per second. All day, priority 1 uploads arrive at 12 per second, and the priority 5 thumbnails in the same queue never run. Which change gets the thumbnails running?',
    answer: 'Add one worker, and give it a separate queue for thumbnails.',
    why: 'While uploads arrive faster than they finish, the head of the set is always an upload. A worker on a separate queue never sees them. The uploads still need more workers of their own.',
    mistakes: {
      'Add one worker to the same queue, so that it has spare capacity.':
        'Eleven workers finish 11 jobs per second, which is still fewer than the 12 uploads that arrive. The new worker only gets uploads too.',
      'Move the thumbnails to priority 2, just behind the uploads.':
        'Workers don’t share their time between priorities. Priority 2 gets nothing while any priority 1 job is waiting.',
      'Add the thumbnails earlier, so that they have waited longer.':
        'Arrival order only breaks ties within a priority. The newest upload still has a smaller score than the oldest thumbnail.',
    },
  }),
};
