import { group } from 'd3-array';
import { formatDuration } from '#lib/time.ts';
import { quantity } from '#lib/words.ts';
import { LESSONS, type Run, type RunResult, type RunSpec } from '#engine/runtime/index.ts';
import { parseSource, type Source } from '#workbench/analysis/ast/source.ts';
import { findOptionProblems } from '#workbench/analysis/options.ts';
import { noteDueJobs } from './due.ts';
import { noteDuplicates } from './duplicates.ts';
import { noteErrors } from './errors.ts';
import { noteFailures } from './failures.ts';
import { findOnlyLine } from './find-line.ts';
import { noteRemovals, noteUntriedFailures, noteUnusedBackoff } from './job-options.ts';
import { noteKnownErrors, redirectStalls } from './known-errors.ts';
import { noteMissingBuiltins } from './missing-builtins.ts';
import { noteAddsNotRun } from './not-run.ts';
import type { Note } from './note.ts';
import { noteQueues } from './queues.ts';
import { noteTimestampDelays } from './timestamp-delays.ts';

const MAX_PER_KIND = 5;
/** By convention, a program that handles SIGINT or SIGTERM exits with 128 plus the signal's number. */
const SIGNAL_EXIT_CODES = new Set([130, 143]);

const FINDERS = [
  noteMissingBuiltins,
  noteErrors,
  noteKnownErrors,
  noteExits,
  noteAddsNotRun,
  noteQueues,
  noteFailures,
  noteUntriedFailures,
  noteUnusedBackoff,
  noteNotices,
  noteTimestampDelays,
  noteDueJobs,
  noteDuplicates,
  noteRemovals,
];

/** The notes on a run, warnings first. A run that was stopped has no result, so only its source is checked. */
export function findNotes(spec: RunSpec, result: RunResult | undefined): Note[] {
  const notes = redirectStalls([...noteOptions(spec), ...(result ? noteRun({ spec, result }) : [])]);
  const ordered = (['warning', 'info'] as const).flatMap((level) => notes.filter((note) => note.level === level));
  return [...group(ordered, ({ level, kind }) => `${level} ${kind}`).values()].flatMap(shorten);
}

function noteRun(run: Run): Note[] {
  const findWith = (tabs: readonly Source[]): Note[] => FINDERS.flatMap((find) => find({ ...run, tabs }));
  try {
    const tabs = run.spec.files.map((file) => parseSource(file, { isTolerant: true }));
    for (const tab of tabs) tab.tabs = tabs;
    return findWith(tabs);
  } catch {
    // Code that is nested thousands of levels deep overflows the stack, but most notes only need the record.
    return findWith([]);
  }
}

function shorten(notes: readonly Note[]): readonly Note[] {
  if (notes.length <= MAX_PER_KIND + 1) return notes;
  const { level, kind } = notes[0]!;
  const text = `${quantity(notes.length - MAX_PER_KIND, 'more note')} of this kind are not shown.`;
  return [...notes.slice(0, MAX_PER_KIND), { level, kind, text }];
}

function noteOptions({ files }: RunSpec): Note[] {
  const problems = files.flatMap(({ name, source }) =>
    findOptionProblems(source).map(({ line, text, lesson }) => ({ text, lesson, place: { process: name, line } })),
  );
  return [...group(problems, ({ text }) => text)].map(([text, same]) => ({
    level: 'warning',
    kind: 'option',
    text: same.length > 1 ? `${text} This appears in ${same.length} places.` : text,
    place: same[0]?.place,
    lesson: same[0]?.lesson && LESSONS[same[0].lesson],
  }));
}

function noteExits({ spec, result }: Run): Note[] {
  // An uncaught error is already in the console.
  const exits = result.processes.filter(
    ({ name, exitCode }) => exitCode && !result.errors.some(({ process }) => process === name),
  );
  return [...group(exits, ({ name, exitCode }) => `${exitCode} ${name}`).values()].map((same): Note => {
    const { name, exitCode = 0, endedAt = result.endedAt } = same[0]!;
    const isSignal = SIGNAL_EXIT_CODES.has(exitCode);
    const when = same.length > 1 ? `on ${same.length} occasions` : `after ${formatDuration(endedAt)}`;
    const meaning = isSignal
      ? 'That code usually means it was asked to stop.'
      : 'Any code other than 0 reports a failure.';
    const files = spec.files.filter((file) => file.name === name);
    return {
      level: isSignal ? 'info' : 'warning',
      kind: 'exit',
      text: `${name} exited with code ${exitCode} ${when}. ${meaning}`,
      place: findOnlyLine(files, (text) => /\bexit\((?!0?\))|\bexitCode\s*=(?!=|\s*0)/.test(text)),
    };
  });
}

function noteNotices({ spec, result }: Run): Note[] {
  return [...group(result.notices ?? [], ({ message }) => message)].map(([text, same]): Note => {
    const { process, line, mistake } = same[0]!;
    const place = process === undefined || line === undefined ? undefined : { process, line };
    if (!mistake) return { level: 'info', kind: 'limit', text, place };
    if (mistake === 'unawaited') return { level: 'warning', kind: 'unawaited', text, place };
    if (mistake === 'background-work') return { level: 'info', kind: 'unawaited', text, place };
    if (mistake === 'kept-schedule') {
      const call = findOnlyLine(spec.files, (code) => /\.(?:drain|clean)\(/.test(code));
      return { level: 'info', kind: 'kept', text, place: call, lesson: LESSONS.keptSchedule };
    }
    if (mistake !== 'key-prefix') return { level: 'warning', kind: 'option', text, place };
    // A connection is set up in the background, so the line that was running says nothing about it.
    const written = findOnlyLine(spec.files, (code) => code.includes('keyPrefix'));
    return { level: 'warning', kind: 'option', text, place: written, lesson: LESSONS.keyPrefix };
  });
}
