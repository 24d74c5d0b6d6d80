import { HOUR } from '#lib/time.ts';
import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { Frame, Goal } from '#engine/replay/index.ts';
import { slotOf } from '../shared/data/hours.ts';
import { DIGEST, mondayAfter } from './digest.ts';
import { BOARD, isAdded, isDigest, jobsOf, MAILS, PARTS, type Part, type WorkshopState } from './queue.ts';

type At = Frame<WorkshopState>;

const isIn = ({ keys }: At, part: Part, id: string): boolean => jobsOf(keys, part).includes(id);

/** When the digest runs next, in Unix ms. */
const planned = ({ keys }: At): number | undefined =>
  keys.sortedSet(MAIL.repeat).find(({ member }) => member === DIGEST)?.score;

/** The due times of the digest jobs in the given keys, in Unix ms. */
const digests = ({ keys }: At, ...parts: readonly Part[]): number[] =>
  parts
    .flatMap((part) => jobsOf(keys, part))
    .filter(isDigest)
    .map(slotOf);

/** Whether a time is a Monday at this hour, UTC. */
const isMonday = (slot: number, hour: number): boolean => slot === mondayAfter(slot - 1, hour);

const opened = ({ keys }: At): Record<string, number> =>
  Object.fromEntries(keys.sortedSet(BOARD).map(({ member, score }) => [member, score]));

const isReminderDelayed = ({ keys, state }: At): boolean =>
  keys
    .sortedSet(MAIL.delayed)
    .some(({ member, score }) => member === 'remind-ann' && fireTime(score) > state.now + 23 * HOUR);

const hasEnded = (at: At, id: string): boolean => isIn(at, 'completed', id) || isIn(at, 'failed', id);

/** Whether an email can no longer be sent, because it has been deleted or has no attempts left. */
const isLost = (at: At, id: string): boolean => !isAdded(at.keys, id) || isIn(at, 'failed', id);

export type Tool = 'email' | 'schedule' | 'clock' | 'redis';

interface Task extends Goal<WorkshopState> {
  /** The tool to open. Omitted if the task only needs the buttons in the drawing. */
  readonly tool?: Tool;
  /** What went wrong, if `needsReset` holds. */
  readonly mishap?: string | ((at: At) => string);
  /** Why it worked. Shown until the reader’s next action, or until they ask for the next task. */
  readonly takeaway?: string;
}

export const GOALS: readonly Task[] = [
  {
    name: 'reminder',
    tool: 'email',
    takeaway: 'The reminder waits in `delayed`, scored by its due time.',
    text: 'Ann’s trial ends tomorrow. Queue her reminder without letting a worker send it today.',
    hints: [
      'Which key holds jobs that a worker can’t take yet?',
      'Under Email, add `remind-ann` with Send set to “in 24 h”.',
    ],
    isReached: isReminderDelayed,
    needsReset: (at) => isAdded(at.keys, 'remind-ann') && !isReminderDelayed(at),
    mishap: 'Ann’s reminder would go out today, a day early.',
  },
  {
    name: 'digest',
    tool: 'schedule',
    takeaway: 'No duplicate: the second upsert replaced the first one’s job.',
    text: 'Two servers each schedule the Monday 09:00 digest on startup. Will customers get it twice? Find out.',
    hints: [
      'Each server sends an upsert. Watch `delayed` as the second one starts.',
      'Under Schedule, choose “Mondays 09:00” and start a server twice.',
    ],
    isReached: (at) => isMonday(planned(at) ?? 0, 9) && digests(at, 'delayed').length === 1 && at.state.upserts > 1,
  },
  {
    name: 'newsletter',
    tool: 'email',
    takeaway: 'The newsletters share a priority, so they keep their arrival order.',
    text: 'Last week’s newsletter held up urgent email. Queue this one for Ann, Bob and Cat, in that order, so urgent jobs can go first.',
    hints: [
      'Nothing overtakes a job in `wait`. Larger priority numbers run later.',
      'Add `news-ann`, `news-bob` and `news-cat`, each “now” with priority 10.',
    ],
    isReached: ({ keys }) =>
      jobsOf(keys, 'prioritized').join(' ').endsWith('news-ann news-bob news-cat') &&
      unpackPrioritized(keys.sortedSet(MAIL.prioritized).at(-3)?.score ?? 0).tier > 1,
    needsReset: (at) => ['news-ann', 'news-bob', 'news-cat'].some((id) => isIn(at, 'wait', id) || hasEnded(at, id)),
    mishap: 'Urgent email can no longer overtake every newsletter.',
  },
  {
    name: 'password',
    tool: 'email',
    takeaway: 'The lower priority number gave Bob’s reset the lower score.',
    text: 'Bob is locked out, and three newsletters are already queued. Give his password reset a priority that puts it first.',
    hints: [
      'Equal priorities run in arrival order, so a tie isn’t enough.',
      'Add `reset-bob`, “now”, with priority 1.',
    ],
    isReached: ({ keys }) =>
      jobsOf(keys, 'prioritized')[0] === 'reset-bob' && keys.sortedSet(MAIL.prioritized).length > 1,
    needsReset: ({ keys }) => isAdded(keys, 'reset-bob') && jobsOf(keys, 'prioritized')[0] !== 'reset-bob',
    mishap: (at) =>
      isIn(at, 'wait', 'reset-bob')
        ? 'Bob’s reset needs a priority. `wait` runs first, but any other job there could hold it up.'
        : 'Bob’s reset is not at the head of `prioritized`.',
  },
  {
    name: 'taken',
    takeaway: 'A job only starts when a worker asks for one. Redis keeps it in `active` while it runs.',
    text: 'Bob’s reset is first in line, but nothing is happening. Work out what it is waiting for, and start it.',
    hints: ['Redis never pushes a job to a worker. The worker has to ask.', 'Press “Take next job”.'],
    isReached: (at) => isIn(at, 'active', 'reset-bob'),
    needsReset: (at) => isLost(at, 'reset-bob') || hasEnded(at, 'reset-bob'),
    mishap: 'Bob’s reset is not waiting in the queue.',
  },
  {
    name: 'failed',
    takeaway: 'The retry waits in `delayed` until its backoff ends.',
    text: 'The mail provider times out on Bob’s reset. Free the worker without losing the email. Where will it go?',
    hints: [
      'Each job gets three attempts, with a pause before each retry.',
      'Press the worker’s Fail button. The job waits out its backoff in `delayed`.',
    ],
    isReached: (at) => isIn(at, 'delayed', 'reset-bob'),
    needsReset: (at) => isLost(at, 'reset-bob') || hasEnded(at, 'reset-bob'),
    mishap: 'Bob’s reset is no longer in the queue, so it won’t be retried.',
  },
  {
    name: 'meanwhile',
    takeaway: 'A job in `delayed` holds up nothing else.',
    text: 'Does Bob’s retry block the queue? Send Ann’s newsletter. When the leaderboard appears, tap `ann` to record that she opened it.',
    hints: [
      'The worker ignores a delayed job until it is due.',
      'Take and complete `news-ann`, then tap `ann` under “Emails opened”.',
    ],
    isReached: (at) => isIn(at, 'completed', 'news-ann') && (opened(at)['ann'] ?? 0) > 0,
    needsReset: (at) => isLost(at, 'news-ann'),
    mishap: 'Ann’s newsletter is missing or has no attempts left.',
  },
  {
    name: 'in-time',
    tool: 'clock',
    takeaway: 'The retry kept its priority, so it ran first as soon as it was due.',
    text: 'Bob is about to get his newsletter before his urgent reset. Work out why, and deliver the reset first.',
    hints: [
      'Priority has no effect in `delayed`. When is the retry due?',
      'Under Clock, press “+1 s”. Then take the next job and complete it.',
    ],
    isReached: (at) => isIn(at, 'completed', 'reset-bob') && !isIn(at, 'completed', 'news-bob'),
    needsReset: (at) => isIn(at, 'completed', 'news-bob') || isLost(at, 'reset-bob'),
    mishap: 'Bob’s reset can no longer reach him before his newsletter.',
  },
  {
    name: 'board',
    takeaway: 'A tie was enough, because a leaderboard lists tied names in reverse alphabetical order.',
    text: 'Ann leads “Emails opened”. Does Bob have to beat her score to take first place? Record the fewest opens that put him there.',
    hints: [
      'Tied scores are ordered by name, and a leaderboard reads the set backwards.',
      'Tap `bob` under “Emails opened” until his score equals Ann’s.',
    ],
    isReached(at) {
      const { ann = 0, bob = 0, cat = 0 } = opened(at);
      return bob === ann && bob > cat;
    },
    needsReset: (at) => (opened(at)['bob'] ?? 0) > (opened(at)['ann'] ?? 0),
    mishap: 'Bob has more opens than he needs.',
  },
  {
    name: 'monday',
    tool: 'clock',
    takeaway:
      'Taking one run of a schedule creates the next. The digest has no priority, so it went through `wait` and ran before the newsletters.',
    text: 'Next week’s digest is nowhere in the queue. Find out what creates it, without starting another server.',
    hints: [
      'A schedule has one pending job at a time. What happens when it runs?',
      'Under Clock, skip to the next job at 09:00, then take it.',
    ],
    isReached: (at) => digests(at, 'active').some((slot) => isMonday(slot, 9) && slot < (planned(at) ?? 0)),
  },
  {
    name: 'deploy',
    tool: 'schedule',
    takeaway: 'No stray run: the scheduler id is the same, so the upsert replaced the 09:00 job.',
    text: 'Marketing wants the digest an hour earlier. Start a server with the new schedule. Will the 09:00 run be left behind?',
    hints: [
      'An upsert with the same scheduler id replaces the pending job.',
      'Under Schedule, choose “Mondays 08:00” and start a server.',
    ],
    isReached: (at) => isMonday(planned(at) ?? 0, 8) && digests(at, 'delayed').length === 1,
  },
  {
    name: 'closed',
    tool: 'schedule',
    text: 'This queue shuts down today. Send every email, and make sure no digest comes back. Tapping a delayed job promotes it.',
    hints: [
      'A delayed job can be promoted early, but a schedule keeps creating jobs.',
      'Tap `remind-ann` and remove the schedule. Then take and complete the remaining jobs.',
    ],
    isReached: (at) =>
      MAILS.every((id) => isIn(at, 'completed', id)) &&
      planned(at) === undefined &&
      (['wait', 'active', 'delayed', 'prioritized'] as const).every((part) => jobsOf(at.keys, part).length === 0),
    needsReset: (at) => MAILS.some((id) => isLost(at, id)),
    mishap: 'An email is missing or has no attempts left, so it can’t be sent.',
  },
  {
    name: 'stray-run',
    tool: 'schedule',
    isExtra: true,
    text: 'During a deploy, a digest set to every 60 s ran twice within seconds. Reproduce it.',
    hints: [
      'A new interval runs immediately, unless a run already has that exact timestamp. Move the clock first.',
      'Start a server on “every 60 s” and take the job. Add 1 s, start another on “every 90 s” and take its job.',
    ],
    isReached(at) {
      const slots = digests(at, 'active', 'completed').toSorted((one, other) => one - other);
      return slots.some((slot, index) => index > 0 && slot - slots[index - 1]! < 60_000);
    },
  },
  {
    name: 'lost-run',
    tool: 'schedule',
    isExtra: true,
    text: 'One Monday the digest never went out. The logs show only a server restart at 09:00. Reproduce it.',
    hints: [
      'An upsert replaces the pending job even if it is already due.',
      'Restart the task. Start a server on “Mondays 09:00”, skip to the next job and start another.',
    ],
    isReached: ({ state }) => state.isRunLost,
  },
  {
    name: 'duplicate',
    tool: 'schedule',
    isExtra: true,
    text: 'After a maintenance pause, two digests were sitting in `wait`. Reproduce it.',
    hints: [
      'While the queue is paused, an upsert looks for the old job in the wrong list.',
      'Restart the task and pause. Start two servers on “every 60 s”, skip to the next job and start a third.',
    ],
    isReached: (at) => digests(at, 'wait').length > 1,
  },
  {
    name: 'dead',
    tool: 'schedule',
    isExtra: true,
    text: 'Someone tidied up in `redis-cli`. The schedule is now overdue, but it has no job. Reproduce it.',
    hints: [
      'Each run creates the next. What if one disappears from `delayed`?',
      'Restart the task. Start a server on “Mondays 09:00”, run the suggested `ZREM` under Redis and add 1 h.',
    ],
    isReached(at) {
      const slot = planned(at);
      return slot !== undefined && slot <= at.state.now && !digests(at, ...PARTS).includes(slot);
    },
  },
];
