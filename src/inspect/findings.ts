import type { PackedSet } from '#emq/score-meaning.ts';
import type { ParsedInput } from './parse/input.ts';
import type { Snapshot } from './snapshot/schema.ts';
import { diagnosePaste, headlineOf, type Findings } from './describe/index.ts';
import { diagnoseMessages } from './rules/messages/index.ts';
import { diagnoseSnapshot } from './rules/index.ts';
import { generalSubject, MAX_DIAGNOSED, rankSubjects, type Subject } from './subject.ts';

/**
 * Combines the diagnoses of snapshots, error messages and other pasted output.
 * @param pastedAt Unix time in ms, used if the input has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 */
export function diagnoseInput(input: ParsedInput, pastedAt: number, readAs?: PackedSet): Findings {
  const { snapshots, messages, paste, error } = input;
  const serverTime = snapshots.at(-1)?.now;
  const findings = diagnosePaste(paste, serverTime ?? pastedAt, readAs);
  // A snapshot is atomic and complete, so it replaces what was inferred from a few commands.
  const partial = findings.subjects.filter(
    ({ queue }) => !queue || !snapshots.some((snapshot) => snapshot.queue === `${queue.prefix}:${queue.name}`),
  );
  // A pasted command allows a more specific answer than the table of messages.
  const explained = new Set(partial.flatMap(({ diagnoses }) => diagnoses.map(({ id }) => id)));
  const hasRecovered = explained.has('job-recovered') && !explained.has('job-failed');
  const errors = generalSubject(diagnoseMessages(messages, hasRecovered).filter(({ id }) => !explained.has(id)));
  const subjects = [
    ...rankSubjects(snapshots.map(snapshotSubject)).slice(0, MAX_DIAGNOSED),
    ...rankSubjects([...partial, errors]),
  ];
  return {
    ...findings,
    hasClock: findings.hasClock || serverTime !== undefined,
    isRecognised: subjects.length > 0,
    headline: error ?? headlineOf(subjects, paste),
    subjects,
  };
}

function snapshotSubject(snapshot: Snapshot): Subject {
  const colon = snapshot.queue.lastIndexOf(':');
  return {
    ...generalSubject(diagnoseSnapshot(snapshot)),
    kind: 'bullmq',
    queue: { prefix: snapshot.queue.slice(0, Math.max(colon, 0)), name: snapshot.queue.slice(colon + 1) },
    snapshot,
  };
}
