/** The calculator's fields, and the rules for what can be typed in them. */

export const LABELS = {
  jobsPerMinute: 'Jobs per minute',
  duration: 'Average duration in seconds',
  target: 'Acceptable wait in seconds',
  backlog: 'Jobs in the backlog (optional)',
} as const;

export type FieldName = keyof typeof LABELS;
export type Texts = Readonly<Record<FieldName, string>>;

export const FIELD_NAMES = Object.keys(LABELS) as readonly FieldName[];
export const OPENING: Texts = { jobsPerMinute: '180', duration: '2', target: '1', backlog: '' };

const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;
/** Far beyond any real queue, and small enough that no product of the fields overflows. */
const LARGEST = 1e12;

/** Why a field's text can't be used, short enough for one line on a phone; undefined if it can. */
export function findProblem(name: FieldName, typed: string): string | undefined {
  const text = typed.trim();
  const isOptional = name === 'backlog';
  if (text === '') return isOptional ? undefined : 'Enter a number.';
  // A comma separates thousands in some countries, and decimals in others.
  if (text.includes(',')) return 'Don’t use commas: write 1500 or 1.5.';
  if (!DECIMAL.test(text)) return 'Enter a number, such as 12 or 0.5.';
  if (Number(text) <= 0) return isOptional ? 'Enter more than 0, or leave it empty.' : 'Enter a number above 0.';
  return Number(text) > LARGEST ? 'That number is too large.' : undefined;
}
