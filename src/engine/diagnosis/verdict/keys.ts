/** Marks the troubled elements and the next job in each listing. */
import type { KeyListing } from '../facts/model/key-listing.ts';
import type { Match } from '../rules/apply.ts';
import { locateNextJob } from '../rules/replies/next-job.ts';
import { nextInList } from '../rules/replies/other-keys.ts';
import { TROUBLES, type TroubleName } from '../rules/troubles.ts';
import type { CheckedSubject } from './index.ts';

export interface KeyFindings {
  readonly key: KeyListing;
  /** The indices of the affected elements. */
  readonly troubles: ReadonlyMap<TroubleName, ReadonlySet<number>>;
  /** The member that is next in line, if it is in this key. */
  readonly next: string | undefined;
}

/** Leaves out the keys whose elements the paste doesn’t list. */
export function markKeys(listings: readonly KeyListing[], subjects: readonly CheckedSubject[]): KeyFindings[] {
  const sources = subjects.flatMap((subject) => subject.sources);
  const troubles = subjects.flatMap(({ matches }) => matches).filter(({ id }) => id in TROUBLES);
  const otherKeys = sources.flatMap((source) => source.otherKeys ?? []);
  const nextJobs = new Map(
    sources.map(({ pasted }) => pasted && locateNextJob(pasted)).filter((found) => found !== undefined),
  );
  return listings
    .filter(({ elements }) => elements.length > 0)
    .map((key) => ({
      key,
      troubles: locateTroubles(
        key,
        troubles.filter((match) => (key.queue ? match.source.pasted?.queue === key.queue : match.key === key)),
      ),
      next: nextJobs.get(key.source) ?? nextInList(key, otherKeys),
    }));
}

/** Marks the elements that the matches name. A job that a reply lists with another score, or elsewhere, is left out. */
function locateTroubles({ elements, queue, source }: KeyListing, matches: readonly Match[]): KeyFindings['troubles'] {
  const troubles = new Map<TroubleName, ReadonlySet<number>>();
  for (const { id, jobs = [] } of matches) {
    const scores = new Map(jobs.map((job) => [job.id, job.score ?? Number.NaN]));
    const indices = elements.flatMap(({ member, score = Number.NaN }, index) =>
      Object.is(scores.get(member), score) && !queue?.hasLeft(source, member) ? index : [],
    );
    if (indices.length > 0) troubles.set(id as TroubleName, new Set(indices));
  }
  return troubles;
}
