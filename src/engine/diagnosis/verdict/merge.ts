import { bySeverity, type Diagnosis } from '../diagnosis.ts';
import type { Match } from '../rules/apply.ts';
import { MESSAGE_IDS } from '../messages/table.ts';

const MAX_JOB_IDS = 50;

/**
 * Ranks matches and keeps the most severe of each id, or the first of equals. It gains the evidence of the others from
 * its own source. Another source was read at another moment, so its numbers could contradict these.
 */
export function mergeById(matches: readonly Match[]): Match[] {
  const merged: Match[] = [];
  for (const match of matches.toSorted(bySeverity)) {
    const index = match.rule.isDescription ? -1 : merged.findIndex(({ id }) => id === match.id);
    const first = merged[index];
    if (!first) merged.push(match);
    else if (first.source === match.source)
      merged[index] = { ...first, evidence: [first, match].flatMap(({ evidence = [] }) => evidence) };
  }
  return merged;
}

export function toDiagnosis(match: Match): Diagnosis {
  const { id, severity, title, caveat, fix, lesson, isAside = false, evidence = [], jobs } = match;
  return {
    id,
    severity,
    title,
    ...(caveat && { caveat }),
    evidence: [...new Set(evidence)].filter((sentence) => sentence !== false),
    fix,
    lesson,
    isAside,
    jobIds: jobs?.slice(0, MAX_JOB_IDS).map((job) => job.id),
  };
}

/** Orders messages and server findings as the table does, which lists causes before their effects. */
export const causesFirst = (a: Match, b: Match): number => positionOf(a) - positionOf(b);

/** Server faults that are not in the table come first, because they describe causes. */
function positionOf({ id, rule }: Match): number {
  const index = MESSAGE_IDS.findIndex((other) => other === id);
  return index === -1 && (rule.isDescription || id === 'handler-connection') ? MESSAGE_IDS.length : index;
}
