import type { PackedSet, ScoreMeaning } from '#engine/queue/index.ts';
import { UNNAMED_PREFIX } from './facts/model/pasted-queue.ts';
import type { KeyFindings } from './verdict/keys.ts';
import { diagnoseInput, type Findings } from './pipeline.ts';
import { readingsOf, type NumberReading } from './rules/replies/number.ts';
import { parseInput, type ParsedInput } from './parse/input.ts';
import type { Problem } from './parse/index.ts';
import { positionAt, type Element } from './facts/model/key-listing.ts';
import { exportInput, type ShareRequest } from './share/index.ts';
import type { TroubleName } from './rules/troubles.ts';

/** The number of elements on one page of a listing. */
export const PAGE_SIZE = 100;
/** The most problems and keys that a result includes. */
const MAX_ITEMS = 20;

export interface InspectionInput {
  readonly text: string;
  /** In Unix ms. */
  readonly pastedAt: number;
  /** How to read scores pasted without a command; guessed by default. */
  readonly readAs?: PackedSet | undefined;
  /** Where the text came from. A `link` must not choose the server or container that the reader’s commands reach. */
  readonly source?: string;
}

/** Selects one page of a key’s elements. */
export interface ElementQuery {
  /** An index into {@link InspectionResult.keys}. Defaults to the key that contains the next job. */
  readonly key?: number;
  /** Lists only the elements with this trouble. */
  readonly only?: TroubleName | undefined;
  /** Starts at 1. */
  readonly page?: number;
}

export interface Entry extends Element {
  /** The index among the pasted elements, in Redis’s order. */
  readonly index: number;
  /** See {@link positionAt}. */
  readonly position: number | undefined;
  readonly isNext: boolean;
  readonly troubles: readonly TroubleName[];
}

export interface KeySummary {
  /** Undefined if the elements were pasted without a command. */
  readonly name: string | undefined;
  readonly count: number;
  /** Undefined if there are no scores. */
  readonly meaning: ScoreMeaning | undefined;
  /** The number of affected elements, for each trouble that occurs. */
  readonly troubles: readonly (readonly [name: TroubleName, count: number])[];
}

/** A cloneable summary of the findings, with one page of elements. */
export interface InspectionResult extends Pick<
  Findings,
  'now' | 'hasClock' | 'isRecognised' | 'headline' | 'subjects'
> {
  /** Why the input, or a snapshot in it, could not be read. It is also the headline. */
  readonly error: string | undefined;
  /** The non-secret redis-cli options in the input. */
  readonly connection: readonly string[] | undefined;
  /** Pasted JavaScript or TypeScript. */
  readonly code: string | undefined;
  readonly problems: readonly Problem[];
  /** Numbers pasted on their own, with their possible meanings. */
  readonly numbers: readonly { readonly number: number; readonly readings: readonly NumberReading[] }[];
  readonly keys: readonly KeySummary[];
  /** The index of the listed key. */
  readonly key: number;
  /** The number of elements that match the filter, across all pages. */
  readonly listed: number;
  readonly pageSize: number;
  readonly entries: readonly Entry[];
}

/** Parses and diagnoses one input. It keeps the findings, so that paging through a long paste is cheap. */
export class Inspection {
  readonly input: InspectionInput;
  readonly #parsed: ParsedInput;
  readonly #findings: Findings;

  constructor(input: InspectionInput) {
    this.input = input;
    const parsed = parseInput(input.text);
    this.#parsed = input.source === 'link' ? { ...parsed, paste: { ...parsed.paste, connection: undefined } } : parsed;
    this.#findings = diagnoseInput(this.#parsed, input.pastedAt, input.readAs);
  }

  result({ key: wanted, only, page = 1 }: ElementQuery = {}): InspectionResult {
    const { now, hasClock, isRecognised, headline, subjects, keys, numbers } = this.#findings;
    const keyIndex =
      wanted ??
      Math.max(
        keys.slice(0, MAX_ITEMS).findIndex(({ next }) => next !== undefined),
        0,
      );
    const key = keys[keyIndex];
    const indices = only && key?.troubles.get(only);
    return {
      now,
      hasClock,
      isRecognised,
      headline,
      subjects,
      error: this.#parsed.error,
      connection: this.#parsed.paste.connection,
      code: this.#parsed.paste.code,
      problems: this.#parsed.paste.problems.slice(0, MAX_ITEMS),
      numbers: numbers.map((number) => ({ number, readings: readingsOf(number, now) })),
      keys: keys.slice(0, MAX_ITEMS).map(summarise),
      key: keyIndex,
      pageSize: PAGE_SIZE,
      listed: indices?.size ?? key?.key.elements.length ?? 0,
      entries: key ? entriesOf(key, indices, (page - 1) * PAGE_SIZE) : [],
    };
  }

  /** Exports the paste or its findings. Returns undefined if a link would be too long. */
  export(request: ShareRequest): Promise<string | undefined> {
    return exportInput(this.#parsed, request, this.input.pastedAt, this.input.readAs);
  }
}

function summarise({ key: { name, elements, meaning }, troubles }: KeyFindings): KeySummary {
  return {
    name: name === '' || name.startsWith(UNNAMED_PREFIX) ? undefined : name,
    count: elements.length,
    meaning,
    troubles: Array.from(troubles, ([trouble, indices]) => [trouble, indices.size] as const),
  };
}

function entriesOf(
  { key, next, troubles }: KeyFindings,
  indices: ReadonlySet<number> | undefined,
  start: number,
): readonly Entry[] {
  const all = [...(indices ?? key.elements.keys())];
  // A reversed range is listed as Redis returned it, leader first.
  return (key.source.reverseRanks ? all.toReversed() : all).slice(start, start + PAGE_SIZE).map((index) => {
    const element = key.elements[index]!;
    return {
      ...element,
      index,
      position: positionAt(key, index),
      isNext: element.member === next,
      troubles: [...troubles.keys()].filter((name) => troubles.get(name)!.has(index)),
    };
  });
}
