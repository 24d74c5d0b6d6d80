/** Turns what the reader typed into an answer, in words. */
import { quantity } from '#lib/words.ts';
import { divide, fewestBatchSlots, timeToFinish } from './batch.ts';
import { fewestSlots, MAX_SLOTS, timeToClear, waitAt95, type Traffic } from './erlang.ts';
import { FIELD_NAMES, OPENING, readField, type Texts } from './fields.ts';

export interface Answer {
  readonly traffic: Traffic;
  /** The acceptable wait, or a batch's deadline, in seconds. */
  readonly target: number;
  readonly slots: number;
  readonly backlog: number;
}

export interface Estimate {
  readonly headline: string;
  readonly details: readonly string[];
  /** Missing if a field is invalid, a batch has no deadline that it can meet, or the answer is over the limit. */
  readonly answer?: Answer;
  /** Whether the backlog keeps jobs waiting for longer than the reader accepts. */
  readonly isBehind?: boolean;
}

const SECONDS_PER = { minute: 60, hour: 3600, day: 86_400, year: 365 * 86_400 };

export const formatCount = (count: number): string => count.toLocaleString('en-GB');

/** A time in the unit that suits it, rounded to `digits` significant digits. */
export function formatEstimate(seconds: number, digits = 2): string {
  if (seconds > SECONDS_PER.year) return 'over a year';
  if (seconds > 0 && seconds < 0.001) return 'under 1\u00A0ms';
  const show = (size: number, unit: string): string =>
    `${divide(seconds, size).toLocaleString('en-GB', { maximumSignificantDigits: digits })}\u00A0${unit}`;
  if (seconds >= 2 * SECONDS_PER.day) return show(SECONDS_PER.day, 'days');
  if (seconds >= 2 * SECONDS_PER.hour) return show(SECONDS_PER.hour, 'h');
  if (seconds >= 2 * SECONDS_PER.minute) return show(SECONDS_PER.minute, 'min');
  return seconds > 0 && seconds < 0.1 ? show(0.001, 'ms') : show(1, 's');
}

/** A computed time. Near the target it gets as many digits as the target, so that rounding can't take it to the other side. */
export function formatBeside(seconds: number, target: number): string {
  if (formatEstimate(seconds) !== formatEstimate(target)) return formatEstimate(seconds);
  const digits = [2, 3].find((count) => formatEstimate(target, count) === formatEstimate(target, 4)) ?? 4;
  return formatEstimate(seconds, digits);
}

const formatRate = (jobsPerMinute: number, roundingMode: 'halfExpand' | 'floor' = 'halfExpand'): string =>
  jobsPerMinute.toLocaleString('en-GB', {
    maximumSignificantDigits: 3,
    maximumFractionDigits: 0,
    roundingPriority: 'morePrecision',
    roundingMode,
  });

/** Whether the backlog is all the work that there is. */
export const isBatch = ({ traffic }: Pick<Answer, 'traffic'>): boolean => traffic.jobsPerMinute === 0;

/** How long the backlog takes, in seconds. */
const timeFor = (slots: number, { backlog, traffic }: Answer): number =>
  isBatch({ traffic }) ? timeToFinish(backlog, slots, traffic.duration) : timeToClear(backlog, slots, traffic);

/** What the answer keeps within the target, in seconds: the 95th-percentile wait, or the time until a batch finishes. */
export const waitWith = (slots: number, answer: Answer): number =>
  isBatch(answer) ? timeFor(slots, answer) : waitAt95(slots, answer.traffic);

function describeBatch(answer: Answer): string[] {
  const { slots, backlog, traffic, target } = answer;
  const larger = Math.min(2 * slots, backlog);
  const finish = (size: number): string => formatBeside(timeFor(size, answer), target);
  return [
    `This assumes a batch of ${formatCount(backlog)}, at ${formatEstimate(traffic.duration, 4)} a job, and no new arrivals.`,
    `The last job finishes within your deadline of ${formatEstimate(target, 4)}.`,
    `The batch takes ${finish(slots)}${larger > slots ? `, or ${finish(larger)} if you run ${formatCount(larger)}` : ''}.`,
  ];
}

/** Compares the answer with a size that is clearly faster, and with one more job at a time if that halves the time. */
function describeBacklog({ slots, traffic, target, backlog }: Answer, forTwiceTheTraffic = 2 * slots): string {
  const timeWith = (size: number): number => timeToClear(backlog, size, traffic);
  const larger = Math.max(forTwiceTheTraffic, slots + 1);
  const sizes = larger > slots + 1 && timeWith(slots + 1) <= timeWith(slots) / 2 ? [slots + 1, larger] : [larger];
  const others = sizes
    .map((size) => `${formatBeside(timeWith(size), target)} if you run ${formatCount(size)}`)
    .join(', or ');
  return `Clearing a backlog of ${formatCount(backlog)} takes ${formatBeside(timeWith(slots), target)}, or ${others}.`;
}

function describeTraffic(answer: Answer): string[] {
  const { slots, traffic, target, backlog } = answer;
  const { jobsPerMinute, duration } = traffic;
  const wait = waitAt95(slots, traffic);
  const start =
    wait < 0.001 ? 'immediately' : wait > SECONDS_PER.year ? 'in time' : `within ${formatBeside(wait, target)}`;
  const doubled = fewestSlots({ ...traffic, jobsPerMinute: 2 * jobsPerMinute }, target);
  return [
    `This assumes that jobs arrive at random (${formatRate(jobsPerMinute)} a minute), take ${formatEstimate(duration, 4)} and can wait ${formatEstimate(target, 4)}.`,
    ...(backlog > 0 ? [describeBacklog(answer, doubled)] : []),
    `${backlog > 0 ? 'Once it has cleared, about' : 'About'} 95% of jobs start ${start}.`,
    `The workers stop keeping up at ${formatRate(divide(slots * SECONDS_PER.minute, duration), 'floor')} a minute.`,
    doubled === undefined
      ? `Twice the traffic is over the limit of ${formatCount(MAX_SLOTS)} at a time.`
      : `For twice the traffic, run ${formatCount(doubled)} at a time.`,
  ];
}

function writeHeadline(answer: Answer): string {
  const run = `Run ${quantity(answer.slots, 'job')} at a time`;
  if (answer.backlog === 0) return run;
  return `${run} to ${isBatch(answer) ? 'finish' : 'catch up'} in ${formatBeside(timeFor(answer.slots, answer), answer.target)}`;
}

/** With the opening wait, nearly any batch would get its own size as the answer. */
const NO_DEADLINE: Estimate = {
  headline: 'Enter your deadline',
  details: [
    'The deadline is how soon the whole batch must finish, such as 30 min or 2 h.',
    `To keep the current value, write it as ${OPENING.target}\u00A0s.`,
  ],
};

export function estimate(texts: Texts): Estimate {
  const values = FIELD_NAMES.map((name) => readField(name, texts)).flatMap((amount) =>
    'value' in amount ? amount.value : [],
  );
  if (values.length < FIELD_NAMES.length)
    return { headline: 'No estimate yet', details: ['Check the numbers that you entered.'] };
  const [jobsPerMinute, duration, target, backlog] = values as [number, number, number, number];
  const traffic = { jobsPerMinute, duration };
  if (isBatch({ traffic }) && texts.target.trim() === OPENING.target) return NO_DEADLINE;
  const slots = isBatch({ traffic }) ? fewestBatchSlots(backlog, duration, target) : fewestSlots(traffic, target);
  if (slots === Infinity) {
    const times = `A job takes ${formatEstimate(duration, 4)}, and the deadline is ${formatEstimate(target, 4)}.`;
    return {
      headline: 'One job takes longer than the deadline',
      details: [times, 'No number of workers can meet it.'],
    };
  }
  if (slots === undefined || slots > MAX_SLOTS) {
    const limit = `This queue needs more than ${formatCount(MAX_SLOTS)} jobs at a time, which is the calculator’s limit.`;
    return { headline: 'Too large to estimate', details: [limit] };
  }
  const answer = { traffic, target, slots, backlog };
  return {
    headline: writeHeadline(answer),
    details: isBatch(answer) ? describeBatch(answer) : describeTraffic(answer),
    answer,
    isBehind: !isBatch(answer) && timeToClear(backlog, slots, traffic) > target,
  };
}
