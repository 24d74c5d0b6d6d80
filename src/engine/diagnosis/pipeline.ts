import type { PackedSet } from '#engine/queue/index.ts';
import { gatherFacts } from './facts/index.ts';
import { asCode } from './format.ts';
import type { Paste } from './parse/index.ts';
import type { ParsedInput } from './parse/input.ts';
import { applyRules } from './rules/apply.ts';
import { rankSubjects, type Subject } from './verdict/index.ts';
import { markKeys, type KeyFindings } from './verdict/keys.ts';

export interface Findings {
  /** The time that due times are compared with, in Unix ms, and whether it came from the input. */
  readonly now: number;
  readonly hasClock: boolean;
  readonly isRecognised: boolean;
  /** The most important conclusion, in one sentence. */
  readonly headline: string;
  /** Most important first; empty if nothing was recognised. */
  readonly subjects: readonly Subject[];
  /** The keys whose elements the paste lists. */
  readonly keys: readonly KeyFindings[];
  /** Numbers pasted on their own. */
  readonly numbers: readonly number[];
}

/**
 * Takes parsed input through the other stages: `facts/`, `rules/` and `verdict/`.
 * @param pastedAt Unix time in ms, used if the input has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 */
export function diagnoseInput(input: ParsedInput, pastedAt: number, readAs?: PackedSet): Findings {
  const { paste, subjects: facts } = gatherFacts(input, pastedAt, readAs);
  const checked = facts.map((subject) => ({ ...subject, matches: applyRules(subject.sources) }));
  const subjects = rankSubjects(checked, paste.connection);
  return {
    now: paste.now,
    hasClock: paste.clock !== undefined || input.snapshots.at(-1)?.now !== undefined,
    isRecognised: subjects.length > 0,
    headline: input.error ?? headlineOf(subjects, paste),
    subjects,
    keys: markKeys(paste.listings, checked),
    numbers: paste.numbers,
  };
}

function headlineOf(subjects: readonly Subject[], { replies, code }: Paste): string {
  const [first] = subjects;
  if (!first && code) return 'This looks like JavaScript or TypeScript code.';
  if (!first)
    return replies.some(({ command }) => command)
      ? 'These commands and replies were not recognised as queue data.'
      : 'This text was not recognised.';
  const { title } = first.diagnoses[0]!;
  const hasSeveralQueues = subjects.filter(({ kind }) => kind === 'bullmq').length > 1;
  return first.queue && hasSeveralQueues ? `Queue ${asCode(first.queue.name)}: ${title}` : title;
}
