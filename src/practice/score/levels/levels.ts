/** The seven levels. In their text, backticks mark code. */
import { NotFiniteError, type Formula } from '../formula/formula.ts';
import { parseFormula, type Problem } from '../formula/parse.ts';
import { judgeDelay } from './delay.ts';
import { judgeOrder } from './order.ts';
import type { Outcome } from './outcome.ts';
import { AUCTION, BILLIONS, FIFO, NEIGHBOURS, RUSH, URGENT_FIRST } from './rules.ts';
import { judgeStream } from './stream.ts';

type Link = readonly [text: string, path: string];

export interface Level {
  /** Drafts, progress and links store this, so it must not change. */
  readonly id: string;
  readonly title: string;
  readonly story: string;
  readonly goal: string;
  /** What each variable means. */
  readonly variables: Readonly<Record<string, string>>;
  readonly starter: string;
  /** The id of a level whose solution replaces the starter. */
  readonly continues?: string;
  /** Shown instead of a verdict until the reader has typed. */
  readonly invitation: string;
  readonly judge: (formula: Formula) => Outcome;
  readonly hints: readonly string[];
  readonly answer: string;
  readonly invention: string;
  readonly inBullMq: string;
  readonly lesson: Link;
  /** Set on the harder levels. */
  readonly readFirst?: Link;
  /** Replaces the usual operators and digits on a phone. */
  readonly keys?: readonly string[];
}

const ARRIVAL = '1 for the first job, 2 for the next, and so on';
const NOW = 'when the job is added, in milliseconds since 1970';

export const LEVELS: readonly Level[] = [
  {
    id: 'level-1',
    title: 'First come, first served',
    story:
      'Redis sorts jobs by one number, their score, and the worker takes the lowest. Your formula gives each job its score as it is added.',
    goal: 'Run the jobs in the order they arrived.',
    variables: { arrival: ARRIVAL },
    starter: '0',
    invitation: 'Every job scores 0, so Redis sorts them by name. Write a better score, and watch them move.',
    judge: (formula) => judgeOrder(FIFO, formula),
    hints: ['The number on each yellow stamp is that job’s `arrival`.'],
    answer: 'arrival',
    invention: 'These six jobs now form a FIFO queue, because each score records the arrival order.',
    inBullMq: 'BullMQ numbers its prioritized jobs in the same way, with Redis’s `INCR` counter.',
    lesson: ['FIFO within a tier', '/r4-03/fifo-within-a-tier/'],
  },
  {
    id: 'level-2',
    title: 'Urgent jobs first',
    story:
      'A password email shouldn’t wait for a report. Each job now has a `priority`, where 1 is the most urgent, but it still gets only one score.',
    goal: 'Most urgent first. Within a priority, oldest first.',
    variables: { priority: '1 to 3, where 1 is the most urgent', arrival: ARRIVAL },
    starter: 'priority',
    invitation: 'The urgent jobs go first, but equal priorities tie. Can you fit both rules into one number?',
    judge: (formula) => judgeOrder(URGENT_FIRST, formula),
    hints: [
      'Use both variables.',
      'One step of priority has to count for more than any arrival number, like tens and ones.',
    ],
    answer: 'priority * 10 + arrival',
    invention: 'You have made a composite score: two sort keys in one number. It works for these six jobs.',
    inBullMq: 'BullMQ also packs a priority and an arrival number into each score.',
    lesson: ['Priority with composite scores', '/r4-03/'],
  },
  {
    id: 'level-3',
    title: 'A year later',
    story:
      'You shipped that formula, and the jobs kept coming. `arrival` can now reach four billion, and a very old job may still be waiting.',
    goal: 'Most urgent first, then oldest, for four billion jobs.',
    variables: { priority: '1 to 3, where 1 is the most urgent', arrival: '1 to 4,000,000,000' },
    starter: 'priority * 10 + arrival',
    continues: 'level-2',
    invitation: 'The first six jobs were fine, but then these two met. Can you keep `password` ahead?',
    judge: (formula) => judgeOrder(BILLIONS, formula),
    hints: [
      'The multiplier has to outweigh the largest `arrival`.',
      'You can write a big number as `1e6` or `2 ** 20`.',
    ],
    answer: 'priority * 2 ** 32 + arrival',
    invention: 'You have given each priority its own range of scores, with room for four billion arrivals.',
    inBullMq: 'BullMQ and EchoMQ use `priority * 2 ** 32 + arrival`, which has room for 4.29 billion.',
    lesson: ['Packing two numbers into one score', '/r4-03/packing-two-keys/'],
  },
  {
    id: 'level-4',
    title: 'Run it later',
    story:
      'This worker reads each score as a time, in milliseconds since 1970, and takes a job once that time has come. A job is added at `now`, and should wait for `seconds`.',
    goal: 'Run each job exactly when its delay is over.',
    variables: { now: NOW, seconds: 'how long the job should wait' },
    starter: 'seconds',
    invitation:
      'As times, these scores are in 1970, so the jobs run immediately. Which score puts each in its outline?',
    judge: judgeDelay,
    hints: ['The score says when to run, not how long to wait.', 'Check the units. `now` is in milliseconds.'],
    answer: 'now + seconds * 1000',
    invention: 'You have made a delayed queue, where the score is a due time. Retries and schedules work this way too.',
    inBullMq: 'BullMQ adds the current time for you. Its `delay` option is in milliseconds, not seconds.',
    lesson: ['The sorted set as a clock', '/r4/'],
  },
  {
    id: 'level-5',
    title: 'Nobody starves',
    story:
      'These scores aren’t due times: the worker takes the lowest one every second. A batch of digests (`priority` 2) arrives, and then a long rush of passwords (1).',
    goal: 'Start passwords within 5 s and digests within 30\u00a0s, and keep each kind in order.',
    variables: { priority: '1 for a password, 2 for a digest', now: NOW },
    starter: 'now',
    invitation:
      'In arrival order, a password waits behind the whole batch. Can you help it without starving the digests?',
    judge: (formula) => judgeStream(RUSH, formula),
    hints: [
      'In level 3, an old job beating an urgent one was a bug. Here, you want it.',
      'How many milliseconds of waiting should one step of priority be worth?',
    ],
    answer: 'now + priority * 20000',
    invention:
      'This is ageing. Priority has become a head start, so an old digest reaches the front without being rescored.',
    inBullMq:
      'BullMQ has no ageing option, but the lesson shows a workaround and its limits. Ageing doesn’t add capacity: if jobs arrive faster than they run, you need more workers.',
    lesson: ['Starvation and backlogs', '/production/starvation/'],
    readFirst: ['how a job starves', '/r4-03/zpopmin/'],
  },
  {
    id: 'level-6',
    title: 'Too big to fail',
    story:
      'Customers `bid` up to 100,000 to skip the line. This formula leaves 13 digits for `now`, but two waiting jobs are always less than a day (86,400,000 ms) apart.',
    goal: 'Highest bid first. For equal bids, oldest first.',
    variables: { bid: '1 to 100,000', now: `${NOW}, over ten years` },
    starter: '-bid * 1e13 + now',
    invitation: 'Beyond about 9e15, a score loses its last digits, so these two tie. Can you make the scores smaller?',
    judge: (formula) => judgeOrder(AUCTION, formula),
    hints: [
      'Keep the minus sign, which puts the highest bid first, and change the multiplier.',
      'The multiplier only has to exceed the gap between two waiting jobs.',
    ],
    answer: '-bid * 1e8 + now',
    invention: 'Both sort keys now fit in 53 bits. Beyond 2⁵³, a score can’t hold every whole number.',
    inBullMq: 'BullMQ gives 32 of the 53 bits to the arrival number, which is why its largest priority is 2,097,151.',
    lesson: ['Packing two numbers into one score', '/r4-03/packing-two-keys/#the-maximum-priority-is-2097151'],
    readFirst: ['why Redis rounds scores', '/field-notes/rounded-scores/'],
  },
  {
    id: 'level-7',
    title: 'The noisy neighbour',
    story:
      'The bakery sends a trickle of jobs, and then megacorp sends 30. `previous` is the score of a customer’s last job, and `popped` is the last score that the worker took.',
    goal: 'Make customers take turns, and keep each one’s jobs in order.',
    variables: {
      arrival: ARRIVAL,
      previous: 'the score of this customer’s last job, or 0',
      popped: 'the score that the worker last took, or 0',
    },
    starter: 'arrival',
    invitation: 'Think of each score as a round. Can you give each customer one job per round? `max(a, b)` may help.',
    judge: (formula) => judgeStream(NEIGHBOURS, formula),
    hints: [
      'A customer’s new job belongs in the round after their `previous` one.',
      'A customer who has been quiet should start from the current round, which is `popped`.',
    ],
    answer: 'max(previous, popped) + 1',
    invention: 'This is fair queueing, as routers do it. A customer who sends a big batch can’t hold up the other one.',
    inBullMq:
      'Open-source BullMQ has no such score. In your own queue, read and update `previous` and `popped` in the same script that adds or pops the job, or two clients will race.',
    lesson: ['Starvation and backlogs', '/production/starvation/'],
    readFirst: ['how one tenant hogs a queue', '/field-notes/tenant-hogs/'],
    keys: ['max(', ',', ')', '+', '−', '1'],
  },
];

/** Parses and judges what the reader typed. */
export function judgeText(level: Level, text: string): Outcome | Problem {
  const formula = parseFormula(text, Object.keys(level.variables));
  if ('problem' in formula) return formula;
  try {
    return level.judge(formula);
  } catch (error) {
    if (error instanceof NotFiniteError) return { problem: error.message };
    throw error;
  }
}

export const isSolution = (result: Outcome | Problem): boolean => 'fault' in result && result.fault === undefined;
