import type { PackedSet } from '#engine/queue/index.ts';
import { diagnosePaste, type PasteFindings } from './verdict/keys.ts';
import { describeServer } from './rules/server-summary.ts';
import { isAlarm, isAtLeastAsSevere, mergeDiagnoses } from './diagnosis.ts';
import { factsFromSnapshot } from './facts/from-snapshot.ts';
import type { Paste } from './parse/index.ts';
import type { ParsedInput } from './parse/input.ts';
import { assess } from './rules/index.ts';
import { diagnoseMessages } from './rules/messages.ts';
import type { Snapshot } from './snapshot/schema.ts';
import { generalSubject, MAX_DIAGNOSED, rankSubjects, type Subject } from './verdict/subject.ts';
import { asCode } from './format.ts';

export interface Findings extends PasteFindings {
  readonly isRecognised: boolean;
  /** The most important conclusion, in one sentence. */
  readonly headline: string;
}

/**
 * Combines the diagnoses of snapshots, error messages and other pasted output, most important first.
 * @param pastedAt Unix time in ms, used if the input has no clock of its own
 * @param readAs how to read scores pasted without a command; guessed by default
 */
export function diagnoseInput(input: ParsedInput, pastedAt: number, readAs?: PackedSet): Findings {
  const { snapshots, messages, paste, error } = input;
  const serverTime = snapshots.at(-1)?.now;
  const findings = diagnosePaste(paste, serverTime ?? pastedAt, readAs, messages.server);

  const replied = findings.subjects.flatMap(({ diagnoses }) => diagnoses);
  const hasRecovered =
    replied.some(({ id }) => id === 'job-recovered') && !replied.some(({ id }) => id === 'job-failed');
  const server = assess({ server: messages.server, queue: undefined });
  const general = mergeDiagnoses([
    ...diagnoseMessages(messages.messages, server.diagnoses, hasRecovered),
    ...describeServer(messages.server, server.diagnoses),
    // A failed command allows a more specific answer than the table of messages.
  ]).filter(
    (diagnosis) =>
      !replied.some(
        (other) => other.id === diagnosis.id && (other.id === 'wrong-type' || isAtLeastAsSevere(other, diagnosis)),
      ),
  );
  const others = [...findings.subjects, { ...generalSubject(general), vitals: server.vitals }];

  const observed = snapshots.map((snapshot) =>
    snapshotSubject(
      snapshot,
      others.some((other) => (!other.queue || isAbout(other, snapshot)) && other.diagnoses.some(isAlarm)),
    ),
  );
  const remaining = others.map((subject): Subject => {
    const reported = observed.flatMap(({ snapshot, diagnoses }) =>
      !subject.queue || isAbout(subject, snapshot!) ? diagnoses : [],
    );
    const diagnoses = subject.diagnoses.filter(
      (diagnosis) => !reported.some((other) => other.id === diagnosis.id && isAtLeastAsSevere(other, diagnosis)),
    );
    // A snapshot is complete, so replies about its queue only add the faults that it doesn’t show.
    if (snapshots.some((snapshot) => isAbout(subject, snapshot))) return generalSubject(diagnoses.filter(isAlarm));
    return { ...subject, diagnoses, ...(snapshots.length > 0 && { vitals: undefined }) };
  });
  const subjects = rankSubjects([...rankSubjects(observed).slice(0, MAX_DIAGNOSED), ...remaining]);
  return {
    ...findings,
    hasClock: findings.hasClock || serverTime !== undefined,
    isRecognised: subjects.length > 0,
    headline: error ?? headlineOf(subjects, paste),
    subjects,
  };
}

function snapshotSubject(snapshot: Snapshot, isContradicted: boolean): Subject {
  const { diagnoses, vitals } = assess(factsFromSnapshot(snapshot), isContradicted);
  const colon = snapshot.queue.lastIndexOf(':');
  const queue = { prefix: snapshot.queue.slice(0, Math.max(colon, 0)), name: snapshot.queue.slice(colon + 1) };
  return { ...generalSubject(diagnoses), kind: 'bullmq', queue, snapshot, vitals };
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

function isAbout({ queue }: Subject, snapshot: Snapshot): boolean {
  return !!queue && snapshot.queue === `${queue.prefix}:${queue.name}`;
}
