import { group } from 'd3-array';
import type { PackedSet } from '#engine/queue/index.ts';
import { factsFromReplies } from '../facts/from-replies.ts';
import type { Facts } from '../facts/types.ts';
import type { KeyListing } from '../facts/model/key-listing.ts';
import { buildModel } from '../facts/model/paste-model.ts';
import type { Paste } from '../parse/index.ts';
import type { NamedFinding } from '../rules/finding.ts';
import { assess } from '../rules/index.ts';
import { TROUBLES, type TroubleName } from '../rules/troubles.ts';
import { generalSubject, MAX_DIAGNOSED, rankSubjects, type Subject } from './subject.ts';
import { failedCommands } from '../rules/replies/failed-commands.ts';
import { describeFragments } from '../rules/replies/job-fragments.ts';
import { nextJob } from '../facts/next-job.ts';
import { diagnoseNumber } from '../rules/replies/number.ts';
import { checkOtherKey, diagnoseOtherKeys, nextInList } from '../rules/replies/other-keys.ts';
import { diagnosePartialQueue } from '../rules/replies/partial-queue.ts';
import { diagnosePrefixes } from '../rules/replies/prefixes.ts';
import { locateNextJob } from '../rules/replies/next-job.ts';

export interface KeyFindings {
  readonly key: KeyListing;
  /** The indices of the affected elements. */
  readonly troubles: ReadonlyMap<TroubleName, ReadonlySet<number>>;
  /** The member that is next in line, if it is in this key. */
  readonly next: string | undefined;
}

export interface PasteFindings {
  /** The time that due times are compared with, in Unix ms, and whether it came from the paste. */
  readonly now: number;
  readonly hasClock: boolean;
  /** Most important first; empty if nothing was recognised. */
  readonly subjects: readonly Subject[];
  /** The keys whose elements the paste lists. */
  readonly keys: readonly KeyFindings[];
  /** Numbers pasted on their own. */
  readonly numbers: readonly number[];
}

/**
 * Works out what pasted commands and replies show, and what they leave open.
 * @param pastedAt Unix time in ms, used if the paste has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 * @param server what the rest of the input shows; it is reported with the first queue
 */
export function diagnosePaste(
  paste: Paste,
  pastedAt: number,
  readAs?: PackedSet,
  server: Facts['server'] = {},
): PasteFindings {
  const model = buildModel(paste, readAs);
  const { clock, listings } = model;
  const now = clock?.time ?? pastedAt;
  const queues = model.queues.slice(0, MAX_DIAGNOSED).map((queue, index) => {
    const facts = factsFromReplies(queue, now, clock);
    return {
      queue,
      next: nextJob(queue, facts),
      assessment: assess({ server: index === 0 ? server : {}, queue: facts }),
    };
  });
  const otherGroups = groupOtherKeys(listings);
  const otherKeys = new Map(otherGroups.flat().map((key) => [key, checkOtherKey(key, now, clock)]));
  const numbers = model.numbers.slice(0, MAX_DIAGNOSED);
  const subjects = rankSubjects([
    ...queues.map(({ queue, next, assessment }) => diagnosePartialQueue(queue, next, assessment, now)),
    generalSubject(diagnosePrefixes(queues.map(({ queue }) => queue))),
    describeFragments(paste),
    ...otherGroups.map((keys) =>
      diagnoseOtherKeys(
        keys,
        keys.flatMap((key) => otherKeys.get(key)!),
        now,
        paste.connection,
      ),
    ),
    generalSubject(numbers.map((number) => diagnoseNumber(number, now))),
    failedCommands(paste, model.queues),
  ]);

  const nextJobs = new Map(
    queues.map(({ queue, next }) => locateNextJob(next, queue)).filter((found) => found !== undefined),
  );
  const keys = listings
    .filter(({ elements }) => elements.length > 0)
    .map((key) => ({
      key,
      troubles: locateTroubles(
        key,
        otherKeys.get(key) ?? queues.find(({ queue }) => queue === key.queue)?.assessment.findings ?? [],
      ),
      next: nextJobs.get(key.source) ?? nextInList(key, [...otherKeys.keys()]),
    }));
  return { now, hasClock: clock !== undefined, subjects, keys, numbers };
}

/** Marks the elements that the findings name. A job that a reply lists with another score, or elsewhere, is left out. */
function locateTroubles(
  { elements, queue, source }: KeyListing,
  findings: readonly NamedFinding[],
): KeyFindings['troubles'] {
  const troubles = new Map<TroubleName, ReadonlySet<number>>();
  for (const { id, jobs = [] } of findings.filter((finding) => finding.id in TROUBLES)) {
    const scores = new Map(jobs.map((job) => [job.id, job.score ?? Number.NaN]));
    const indices = elements.flatMap(({ member, score = Number.NaN }, index) =>
      Object.is(scores.get(member), score) && !queue?.hasLeft(source, member) ? index : [],
    );
    if (indices.length > 0) troubles.set(id as TroubleName, new Set(indices));
  }
  return troubles;
}

/** Groups the keys outside BullMQ by system, keeping the most informative ones. */
function groupOtherKeys(listings: readonly KeyListing[]): readonly (readonly KeyListing[])[] {
  const others = listings.filter(({ queue }) => !queue).toSorted((a, b) => detailOf(b) - detailOf(a));
  return [...group(others, ({ system }) => system).values()].map((keys) => keys.slice(0, MAX_DIAGNOSED));
}

function detailOf(key: KeyListing): number {
  const holdsJobs = !key.system || key.set || key.list;
  if (key.elements.length > 0) return holdsJobs ? 4 : 2;
  if (key.source.size) return holdsJobs ? 3 : 2;
  return key.set || key.list || key.name.endsWith(':paused') ? 1 : 0;
}
