import type { PackedSet } from '#emq/score-meaning.ts';
import { buildModel } from '../model/paste-model.ts';
import type { PastedKey } from '../model/pasted-key.ts';
import type { Paste } from '../parse/index.ts';
import { asCode } from '../words.ts';
import { examine } from './element-checks.ts';
import { failedCommands } from './failed-commands.ts';
import { describeFragments } from './job-fragments.ts';
import { nextJob } from './next-job.ts';
import { diagnoseNumber } from './number.ts';
import { diagnoseOtherKeys, nextInList } from './other-keys.ts';
import { diagnosePartialQueue } from './partial-queue.ts';
import { diagnosePrefixes } from './prefixes.ts';
import { generalSubject, MAX_DIAGNOSED, rankSubjects, type Subject } from '../subject.ts';
import type { CheckedKey } from './trouble-diagnoses.ts';
import { findTroubles } from './troubles.ts';
import { locateNextJob } from './verdicts.ts';

export interface KeyFindings extends CheckedKey {
  /** The member that is next in line, if it is in this key. */
  readonly next: string | undefined;
}

export interface Findings {
  /** The time that due times are compared with, in Unix ms, and whether it came from the paste. */
  readonly now: number;
  readonly hasClock: boolean;
  readonly isRecognised: boolean;
  /** The most important conclusion, in one sentence. */
  readonly headline: string;
  /** Most important first; empty if nothing was recognised. */
  readonly subjects: readonly Subject[];
  /** The keys whose elements the paste lists. */
  readonly keys: readonly KeyFindings[];
  /** Every key that the paste mentions. */
  readonly pastedKeys: readonly PastedKey[];
  /** Numbers pasted on their own. */
  readonly numbers: readonly number[];
}

/**
 * Works out what pasted commands and replies show, and what they leave open.
 * @param pastedAt Unix time in ms, used if the paste has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 */
export function diagnosePaste(paste: Paste, pastedAt: number, readAs?: PackedSet): Findings {
  const model = buildModel(paste, readAs);
  const now = model.clock?.time ?? pastedAt;
  const context = { now, clock: model.clock, connection: paste.connection };
  const checked = model.listings.map((listing): CheckedKey => {
    const key = examine(listing, now);
    return { key, troubles: findTroubles(key) };
  });
  const queues = model.queues.slice(0, MAX_DIAGNOSED).map((queue) => ({ queue, next: nextJob(queue, now) }));
  const otherGroups = groupOtherKeys(checked);
  const numbers = model.numbers.slice(0, MAX_DIAGNOSED);
  const subjects = rankSubjects([
    ...queues.map(({ queue, next }) =>
      diagnosePartialQueue(
        queue,
        next,
        checked.filter(({ key }) => key.queue === queue),
        context,
      ),
    ),
    generalSubject(diagnosePrefixes(queues.map(({ queue }) => queue))),
    describeFragments(paste),
    ...otherGroups.map((group) => diagnoseOtherKeys(group, context)),
    generalSubject(numbers.map((number) => diagnoseNumber(number, now))),
    failedCommands(paste, model.queues),
  ]);

  const nextJobs = new Map(
    queues.map(({ queue, next }) => locateNextJob(next, queue)).filter((found) => found !== undefined),
  );
  const otherKeys = otherGroups.flat().map(({ key }) => key);
  return {
    now,
    hasClock: model.clock !== undefined,
    isRecognised: subjects.length > 0,
    headline: headlineOf(subjects, paste),
    subjects,
    keys: checked
      .filter(({ key }) => key.elements.length > 0)
      .map(({ key, troubles }) => ({ key, troubles, next: nextJobs.get(key.source) ?? nextInList(key, otherKeys) })),
    pastedKeys: model.keys,
    numbers,
  };
}

/** Groups the keys outside BullMQ by system, keeping the most informative ones. */
function groupOtherKeys(checked: readonly CheckedKey[]): readonly (readonly CheckedKey[])[] {
  const others = checked.filter(({ key }) => !key.queue).toSorted((a, b) => detailOf(b) - detailOf(a));
  return [...new Set(others.map(({ key }) => key.system))].map((system) =>
    others.filter(({ key }) => key.system === system).slice(0, MAX_DIAGNOSED),
  );
}

function detailOf({ key }: CheckedKey): number {
  const holdsJobs = !key.system || key.set || key.list;
  if (key.elements.length > 0) return holdsJobs ? 4 : 2;
  if (key.source.size) return holdsJobs ? 3 : 2;
  return key.set || key.list || key.name.endsWith(':paused') ? 1 : 0;
}

export function headlineOf(subjects: readonly Subject[], { replies, code }: Paste): string {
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
