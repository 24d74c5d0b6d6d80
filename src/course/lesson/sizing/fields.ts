/** The calculator's fields, and the rules for what can be typed in them. */
import type { Amount } from '#lib/read-number.ts';
import { readAmount, type AmountRules } from './read-amount.ts';

const LABELS = {
  jobsPerMinute: 'Jobs per minute',
  duration: 'Average duration in seconds',
  target: 'Acceptable wait in seconds',
  backlog: 'Jobs in the backlog (optional)',
} as const;

export type FieldName = keyof typeof LABELS;
export type Texts = Readonly<Record<FieldName, string>>;

export const FIELD_NAMES = Object.keys(LABELS) as readonly FieldName[];
export const OPENING: Texts = { jobsPerMinute: '180', duration: '2', target: '1', backlog: '' };

/** Far beyond any real queue, and near enough to 1 that no product of the fields overflows. */
const [SMALLEST, LARGEST] = [1e-6, 1e12];
const MAX_LENGTH = 50;

/** Each unit's spellings, and its length in seconds. */
const TIME_UNITS = [
  ['ms|msecs?|millis(?:econds?)?', 0.001],
  ['s|secs?|seconds?', 1],
  ['m|mins?|minutes?', 60],
  ['h|hrs?|hours?', 3600],
  ['d|days?', 86_400],
] as const;
const JOBS = [/^jobs?$/, 1] as const;

const SECONDS: AmountRules = {
  units: TIME_UNITS.map(([unit, seconds]) => [new RegExp(`^(?:${unit})$`), seconds]),
  point: 'decimal',
  unitProblem: 'Use one unit: ms, s, min, h or d.',
};
const RULES: Readonly<Record<FieldName, AmountRules>> = {
  jobsPerMinute: {
    units: [
      JOBS,
      [/^[rq]ps$/, 60],
      ...TIME_UNITS.map(
        ([unit, seconds]) =>
          [new RegExp(`^(?:(?:job|task|req|request)s? ?)?(?:/ ?|per |an? )(?:${unit})$`), 60 / seconds] as const,
      ),
    ],
    point: 'ambiguous',
    unitProblem: 'Write a rate as 5k, 20/s or 900/h.',
  },
  duration: SECONDS,
  target: SECONDS,
  backlog: { units: [JOBS, [/^m$/, 1e6]], point: 'thousands', unitProblem: 'Write a count as 5000, 5k or 2M.' },
};

/** Reads a field, in the unit of its label. An empty backlog is 0, and no jobs need arrive if there is one. */
export function readField(name: FieldName, texts: Texts): Amount {
  const text = texts[name].trim();
  if (text === '' && name === 'backlog') return { value: 0 };
  if (text === '')
    return { problem: name === 'jobsPerMinute' ? 'Enter a number, or 0 for a batch.' : 'Enter a number.' };
  if (text.length > MAX_LENGTH) return { problem: 'That number is too long.' };
  const amount = readAmount(text, RULES[name]);
  if ('problem' in amount) return amount;
  const { value } = amount;
  if (value > LARGEST) return { problem: 'That number is too large.' };
  if (name === 'backlog')
    return Number.isInteger(value) && value >= 0 ? amount : { problem: 'Enter a whole number from 0.' };
  if (name === 'jobsPerMinute' && value === 0) {
    const backlog = readField('backlog', texts);
    return 'value' in backlog && backlog.value === 0 ? { problem: 'Enter more than 0, or a backlog.' } : amount;
  }
  if (value <= 0) return { problem: 'Enter a number above 0.' };
  return value < SMALLEST ? { problem: 'That number is too small.' } : amount;
}

/** Returns a field's label. With no arrivals, the acceptable wait becomes the batch's deadline. */
export function labelOf(name: FieldName, texts: Texts): string {
  const rate = readAmount(texts.jobsPerMinute.trim().slice(0, MAX_LENGTH), RULES.jobsPerMinute);
  return name === 'target' && 'value' in rate && rate.value === 0 ? 'Deadline in seconds' : LABELS[name];
}

export function findProblem(name: FieldName, texts: Texts): string | undefined {
  const amount = readField(name, texts);
  return 'problem' in amount ? amount.problem : undefined;
}
