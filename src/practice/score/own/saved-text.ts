/** The formula and its settings as one text, which is what a draft and a link hold. */
import { NAME } from '../formula/names.ts';
import { MAX_FORMULA_LENGTH } from '../formula/parse.ts';
import type { Ordering } from '../search/ordering.ts';
import { fromFirstFormat } from './first-format.ts';
import { MAX_KEYS } from './infer-order.ts';
import { RANGES } from './inputs.ts';
import type { Choice, Settings } from './question.ts';

export interface Saved {
  readonly text: string;
  readonly settings: Settings;
  /** The title of the example that this is, until its formula is edited. */
  readonly example?: string | undefined;
  /** The guessed units that a suggested formula was checked in, until it is edited. Older texts add flags' ranges. */
  readonly units?: Choice[] | undefined;
}

type Fields = Record<string, unknown>;

/** Drafts and links spell a choice's `isDeadline` as `isChosen`. */
const rename =
  (from: string, to: string) =>
  (_: string, value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || !(from in value)) return value;
    const { [from]: renamed, ...rest } = value as Fields;
    return { ...rest, [to]: renamed };
  };

/** The first two formats have no number. */
const VERSION = 3;

export function writeSaved({ text, settings: { ignoresFlags, ...settings }, example, units }: Saved): string {
  const version = ignoresFlags ? undefined : VERSION;
  return JSON.stringify({ text, settings, example, units, version }, rename('isDeadline', 'isChosen'));
}

/** Reads a saved text in any format. Returns undefined if it is damaged. */
export function readSaved(saved: string): Saved | undefined {
  try {
    const { text, settings, example, units, ordering, version } = JSON.parse(saved, rename('isChosen', 'isDeadline'));
    if (typeof text !== 'string' || (version !== undefined && version !== VERSION)) return undefined;
    if (isOrdering(ordering)) return fromFirstFormat(text, ordering);
    const areGuessesValid = typeof (example ?? '') === 'string' && isListOf(units ?? [], isChoice);
    if (!isSettings(settings) || !areGuessesValid) return undefined;
    const { order, choices } = settings;
    return { text, settings: { order, choices, ...(version === undefined && { ignoresFlags: true }) }, example, units };
  } catch {
    return undefined;
  }
}

/** Recovers the formula alone from a damaged text, even one that is cut short. */
export function salvageFormula(saved: string): Saved | undefined {
  const [, quoted] = /"text"\s*:\s*("(?:[^"\\]|\\.)*")/.exec(saved) ?? [];
  return quoted === undefined
    ? undefined
    : readSaved(`{"text":${quoted},"settings":{"choices":[]},"version":${VERSION}}`);
}

/** Says why a link's text is refused, if it is. */
export function findLinkProblem(linked: string): string | undefined {
  const saved = readSaved(linked);
  if (!saved) return 'its settings are damaged';
  return saved.text.length > MAX_FORMULA_LENGTH
    ? `its formula has more than ${MAX_FORMULA_LENGTH} characters`
    : undefined;
}

const WHOLE_NAME = new RegExp(`^${NAME}$`, 'u');

const isName = (name: unknown): boolean =>
  typeof name === 'string' && name.length <= MAX_FORMULA_LENGTH && WHOLE_NAME.test(name);

/** Whether this is a list of valid items with different names. */
function isListOf(items: unknown, isItem: (item: Fields) => boolean): items is Fields[] {
  if (!Array.isArray(items) || !items.every((item) => isName(item?.name) && isItem(item))) return false;
  return new Set(items.map(({ name }) => name)).size === items.length;
}

function isChoice({ kind = 'whole', min = 0, max = 0, maxGap = 0, isDeadline = false, value = '' }: Fields): boolean {
  const isRange = [min, max, maxGap].every(Number.isSafeInteger) && Number(maxGap) >= 0;
  const isKind = typeof kind === 'string' && Object.hasOwn(RANGES, kind);
  return isKind && isRange && typeof isDeadline === 'boolean' && typeof value === 'string';
}

function isOrder({ keys, isHighestFirst }: Fields): boolean {
  const areKeys = isListOf(keys, ({ isDescending }) => typeof isDescending === 'boolean');
  return areKeys && keys.length > 0 && keys.length <= MAX_KEYS && typeof isHighestFirst === 'boolean';
}

function isSettings(value: Fields | undefined): value is Fields & Settings {
  const order = value?.order as Fields | undefined;
  const hasValidOrder = order === undefined || (isOrder(order) && Array.isArray(order.others));
  return hasValidOrder && isListOf(value?.choices, isChoice);
}

function isOrdering(value: Fields | undefined): value is Fields & Ordering {
  if (!value || !isOrder(value)) return false;
  const { variables, keys } = value;
  return (
    isListOf(
      variables,
      (variable) => isChoice(variable) && ['kind', 'min', 'max'].every((field) => field in variable),
    ) && (keys as Fields[]).every((key) => variables.some(({ name }) => name === key.name))
  );
}
