import { group } from 'd3-array';
import { code, list, quantity } from '#lib/words.ts';
import { LESSONS, type JobRecord, type ProgramFile } from '#engine/runtime/index.ts';
import type { Source } from '#workbench/analysis/ast/source.ts';
import { explainClassAsClient } from './errors.ts';
import { findLines, findOnlyLine } from './find-line.ts';
import { findMissingBuiltin } from './missing-builtins.ts';
import type { Note, ParsedRun } from './note.ts';
import { describeQueue } from './queue-address.ts';

/** The failed attempts in one queue whose messages differ only in their numbers. */
interface Failures {
  readonly queue: string;
  readonly process: string;
  readonly message: string;
  readonly jobs: Set<JobRecord>;
  attempts: number;
  isVaried: boolean;
}

// The record keeps an error's message but not its class, and each browser has its own wording.
const UNDEFINED_NAME = /^([\w$]+) is not defined$|^Can't find variable: ([\w$]+)$/;
const BUG =
  /is not (a function|a constructor|iterable)|^Cannot (read|set|destructure) propert|^(undefined|null) is not an object|^can't access (property|lexical)|argument must be of type function|before initialization|^Assignment to constant|^invalid assignment to const|^WRONGTYPE |^ERR wrong number of arguments/;

/** One note for each kind of error that failed an attempt. */
export function noteFailures({ spec, result, tabs }: ParsedRun): Note[] {
  const groups = new Map<string, Failures>();
  for (const job of result.record.jobs) {
    for (const { outcome, error: message = '', process } of job.spans) {
      if (outcome !== 'failed') continue;
      const key = `${job.queue}\n${message.replaceAll(/[\da-f-]*\d[\da-f-]*/g, '0')}`;
      const failures = groups.get(key) ?? {
        queue: job.queue,
        process,
        message,
        jobs: new Set(),
        attempts: 0,
        isVaried: false,
      };
      groups.set(key, failures);
      failures.jobs.add(job);
      failures.attempts += 1;
      failures.isVaried ||= message !== failures.message;
    }
  }
  const [bugs, others] = [[], []] as [Failures[], Failures[]];
  for (const failures of groups.values()) (isBug(failures.message, spec.files, tabs) ? bugs : others).push(failures);
  return [
    ...mergeIfMany(bugs).map((failures) => noteBug(failures, spec.files, tabs)),
    ...mergeIfMany(others).map((failures) => noteFailure(failures, spec.files)),
  ];
}

/** Messages that name a customer or an address can all be different, and would each get a note. */
function mergeIfMany(groups: readonly Failures[]): readonly Failures[] {
  if (groups.length <= 3) return groups;
  return [...group(groups, ({ queue }) => queue).values()].map((same) => ({
    ...same.reduce((commonest, failures) => (failures.attempts > commonest.attempts ? failures : commonest)),
    jobs: new Set(same.flatMap(({ jobs }) => [...jobs])),
    attempts: same.reduce((sum, { attempts }) => sum + attempts, 0),
    isVaried: same.length > 1 || same.some(({ isVaried }) => isVaried),
  }));
}

function undefinedName(message: string): string | undefined {
  const match = UNDEFINED_NAME.exec(message);
  return match?.[1] ?? match?.[2];
}

function isBug(message: string, files: readonly ProgramFile[], tabs: readonly Source[]): boolean {
  if (!UNDEFINED_NAME.test(message) && !BUG.test(message)) return false;
  if (findMissingBuiltin(message, tabs)) return false;
  // A message that is written out in the program was thrown on purpose.
  return findLines(files, (text) => text.includes(message)).length === 0;
}

function noteBug(failures: Failures, files: readonly ProgramFile[], tabs: readonly Source[]): Note {
  const name = undefinedName(failures.message);
  const property = /\(reading '([\w$]+)'\)|([\w$]+)\)? is not a function/.exec(failures.message);
  const word = name ?? property?.[1] ?? property?.[2];
  const isUse = (text: string): boolean => word !== undefined && text.split(/[^\w$]+/).includes(word);
  const own = files.filter((file) => file.name === failures.process);
  const known = explainClassAsClient(failures.message, tabs);
  const cause =
    known?.text ??
    (name === undefined
      ? 'This kind of error usually means a bug in the handler, or job data that it did not expect.'
      : `The handler uses ${code(name)}, which is not defined.`);
  return {
    level: 'warning',
    kind: 'failure',
    text: `${cause} ${describeFailures(failures)}`,
    quote: failures.message,
    // Every use of an undefined name is wrong, so the first will do.
    place: known?.place ?? (name === undefined ? findOnlyLine(own, isUse) : findLines([...own, ...files], isUse)[0]),
  };
}

function noteFailure(failures: Failures, files: readonly ProgramFile[]): Note {
  const { message } = failures;
  const lesson = message.startsWith('job stalled more than') ? LESSONS.stalledTooOften : LESSONS.failed;
  return {
    level: 'info',
    kind: 'failure',
    text: describeFailures(failures),
    quote: message,
    place: message
      ? findOnlyLine(files, (text) => text.includes(message) && /Error|throw|reject/.test(text))
      : undefined,
    lesson,
  };
}

function describeFailures({ queue, message, jobs, attempts, isVaried }: Failures): string {
  const states = [...jobs].map(({ spans }) => spans.at(-1)?.state);
  const completed = states.filter((state) => state === 'completed').length;
  const failed = states.filter((state) => state === 'failed').length;
  const outcomes = (
    [
      [completed, 'completed on a later attempt'],
      [failed, 'ended in the failed state'],
      [jobs.size - completed - failed, 'did not finish during the run'],
    ] as const
  ).flatMap(([number, outcome]) =>
    number > 0 ? `${jobs.size === 1 ? 'The job' : quantity(number, 'job')} ${outcome}` : [],
  );
  let error = isVaried ? 'The messages varied, and this is one of them:' : 'The error was:';
  if (!message) error = 'The error had no message.';
  return `${quantity(attempts, 'attempt')} failed in ${describeQueue(queue)}. ${list(outcomes)}. ${error}`;
}
