/** Turns what the rules found into the answer for each subject, and ranks the subjects. */
import { bySeverity, isAlarm, isBackground, type Diagnosis } from '../diagnosis.ts';
import { isObserved } from '../facts/jobs.ts';
import { MAX_DIAGNOSED, type SubjectFacts } from '../facts/subject.ts';
import type { Paste } from '../parse/index.ts';
import type { Match } from '../rules/apply.ts';
import { shellLine } from '../shell-command.ts';
import { conclude, NO_JOB_STATE } from './conclusion.ts';
import { findGaps, type Possibility } from './gaps.ts';
import { causesFirst, mergeById, toDiagnosis } from './merge.ts';
import { measureVitals, type Vital } from './vitals.ts';

export interface CheckedSubject extends SubjectFacts {
  readonly matches: readonly Match[];
}

/** The conclusions about one subject. */
export interface Subject extends Omit<SubjectFacts, 'sources'> {
  /** Most important first. Only a snapshot can be `healthy`, because other pastes show part of a queue. */
  readonly diagnoses: readonly Diagnosis[];
  /** Missing if the input shows none of them. */
  readonly vitals: readonly Vital[] | undefined;
  readonly notRuledOut: readonly Possibility[];
  /** Shell commands that correct a mistake or read another system’s keys. */
  readonly commands: readonly { readonly line: string; readonly purpose: string }[];
}

const shownIn = ({ matches }: CheckedSubject): Match[] => matches.filter(({ isHidden }) => !isHidden);

/** Drops subjects without a diagnosis, and puts the most important first. A snapshot outranks notes on other input. */
export function rankSubjects(checked: readonly CheckedSubject[], connection: Paste['connection']): Subject[] {
  const leadOf = ({ diagnoses, snapshot }: Subject): Diagnosis => ({ ...diagnoses[0]!, isAside: !snapshot });
  // A calm note must not lead while counts went unchecked. Skipped counts come first, as they may be the last set.
  const doubtOf = ({ diagnoses }: Subject): number => ['unchecked-counts', 'skipped-counts'].indexOf(diagnoses[0]!.id);
  // Output from the wrong database puts every other finding in doubt.
  const isWrongDatabase = ({ diagnoses }: Subject): boolean => diagnoses[0]!.id === 'select-failed';
  const ranked = checked
    .map((subject) => judge(subject, checked, connection))
    .filter(({ diagnoses }) => diagnoses.length > 0)
    .toSorted(
      (a, b) =>
        Number(isWrongDatabase(b)) - Number(isWrongDatabase(a)) ||
        bySeverity(leadOf(a), leadOf(b)) ||
        doubtOf(b) - doubtOf(a),
    );
  const surplus = new Set(ranked.filter(({ snapshot }) => snapshot).slice(MAX_DIAGNOSED));
  return ranked.filter((subject) => !surplus.has(subject));
}

function judge(subject: CheckedSubject, all: readonly CheckedSubject[], connection: Paste['connection']): Subject {
  const { sources, matches: _, ...identity } = subject;
  const [source, shown] = [sources[0]!, shownIn(subject)];
  // Messages and server details may concern any queue, so they also merge with the other subjects’ findings.
  const candidates = source.topic === 'messages' ? all.flatMap(shownIn).toSorted(causesFirst) : shown;
  const diagnoses = mergeById(candidates)
    .filter((match) => sources.includes(match.source))
    .map(toDiagnosis);
  // Beside a snapshot, the few signs that other input shows would only distract.
  const vitals = subject.snapshot || !all.some(({ snapshot }) => snapshot) ? measureVitals(source, shown) : undefined;

  if (source.pasted && diagnoses.length === 0) diagnoses.push(NO_JOB_STATE);
  if (isObserved(source.queue) && vitals && diagnoses.every(isBackground)) {
    const isContradicted = all.some((other) => !other.queue && shownIn(other).some(isAlarm));
    diagnoses.unshift(conclude(source.queue, vitals, isContradicted));
  }
  const commands = shown.flatMap(({ command }) =>
    command ? { line: shellLine(command.words, connection), purpose: command.purpose } : [],
  );
  return { ...identity, diagnoses, vitals, notRuledOut: findGaps(source), commands };
}
