import { code, list } from '#lib/words.ts';
import { clip } from '../describe-error.ts';
import type { Failure } from '../failure.ts';
import type { Recorder } from '../trace/recorder.ts';
import { mentions } from '../trace/snapshot.ts';
import type { Row } from '../trace/trace.ts';
import type { ReportedFailure } from './report.ts';

export type Explained = Pick<ReportedFailure, 'message' | 'explanation' | 'mark'>;

interface Suspect {
  readonly row: Row;
  /** A few words for its line in the editor. */
  readonly text: string;
  /** Set if the row shows what went wrong, and not only where. */
  readonly cause?: string;
}

/** Adds the likeliest cause and line to a failure, and marks the row that shows the cause. */
export function explainFailure({ message, details }: Failure, rows: readonly Row[], recorder: Recorder): Explained {
  const last = rows.at(-1);
  const explanation = last?.kind === 'deadline' ? last.sentence : (details.explanation ?? compareScores(recorder));
  const [unawaited] = recorder.unawaited;
  if (unawaited) {
    const { name, line } = unawaited;
    const hint = `Nothing waited for the reply to ${code(clip(name))} on line ${line}. Is an \`await\` missing?`;
    return { message, explanation: [explanation, hint].filter(Boolean).join(' '), mark: { line, text: 'Not awaited' } };
  }
  if (details.line) return { message, explanation, mark: { line: details.line, text: 'Stopped here' } };
  const suspect = last && findSuspect(rows, last);
  if (!suspect) return { message, explanation };
  const { row, text, cause } = suspect;
  if (cause) row.isFaulty = true;
  const full = last.kind === 'deadline' && cause ? `${explanation} ${cause}` : (explanation ?? cause);
  return { message, explanation: full, mark: { line: row.line!, text } };
}

function findSuspect(rows: readonly Row[], last: Row): Suspect | undefined {
  if (last.kind === 'deadline') {
    const crash = rows.findLast(({ kind, label }) => kind === 'stop' && label === 'crashes');
    const crashed = crash && listCommandsBefore(rows, crash).at(-1);
    const removal = findRemoval(rows);
    if (!crashed) return removal;
    return { ...(removal?.row === crashed && removal), row: crashed, text: `${crashed.actor} crashed after this` };
  }
  const sent = listCommandsBefore(rows, last);
  const refused = sent.find((row) => row.isFaulty && row !== last);
  if (refused) return { row: refused, text: 'Redis refused this' };
  const id = /^'(\w+)'$/.exec(last.reply ?? '')?.[1];
  const lost = id && sent.findLast(({ label, reply }) => /^[ZSLH](?:REM|DEL) /.test(label) && reply === '0');
  if (lost) {
    const cause = `${lost.actor}’s ${code(lost.label)} removed nothing, but ${code(last.label)} still returned the job.`;
    return { row: lost, text: `${lost.actor} got 0 here`, cause };
  }
  const source = id && sent.findLast(({ reply = '' }) => mentions(reply, id));
  if (source) return { row: source, text: `${source.actor} got ${id} here` };
  const row = sent.at(-1);
  return row && { row, text: `${row.actor} got ${clip(row.reply ?? 'no reply', 24)} here` };
}

/** The command that took the job out of a key, if nothing has put it anywhere since. */
function findRemoval(rows: readonly Row[]): Suspect | undefined {
  const exchanges = rows.filter(({ kind }) => kind === 'exchange');
  const index = exchanges.findLastIndex(({ places }, i) => i > 0 && `${places}` !== `${exchanges[i - 1]!.places}`);
  const [before, row] = [exchanges[index - 1]?.places ?? [], exchanges[index]];
  if (!row?.line || row.places.some((key) => !before.includes(key))) return undefined;
  const keys = list(before.filter((key) => !row.places.includes(key)).map(code));
  const cause = `${row.actor}’s ${code(row.label)} removed it from ${keys}, and nothing put it anywhere else.`;
  return { row, text: `${row.actor} removed the job here`, cause };
}

/** The commands of the call that `end` belongs to, up to and including it. */
function listCommandsBefore(rows: readonly Row[], end: Row): Row[] {
  const own = rows.slice(0, rows.indexOf(end) + 1).filter(({ actor }) => actor === end.actor);
  // An earlier call either ends in a result or is a single row named after its function.
  const start = own.slice(0, -1).findLastIndex(({ kind, label }) => kind === 'result' || /^\w+\(/.test(label)) + 1;
  return own.slice(start).filter(({ kind, line }) => kind === 'exchange' && line !== undefined);
}

/** For two jobs in the wrong order, gives their scores in the last sorted set that held both. */
function compareScores({ jobs, events }: Recorder): string | undefined {
  if (jobs.length !== 2) return undefined;
  for (const { name, members } of events.toReversed().flatMap(({ snapshot }) => snapshot.keys)) {
    const [waiting, taken] = jobs.map((id) => members.find(({ job }) => job === id));
    if (waiting?.score === undefined || taken?.score === undefined) continue;
    const first = `In ${code(name)}, ${code(taken.name)}`;
    if (waiting.score !== taken.score)
      return `${first} had the score ${taken.score} and ${code(waiting.name)} had ${waiting.score}.`;
    return `${first} and ${code(waiting.name)} both had the score ${taken.score}. Redis sorts ties lexicographically.`;
  }
  return undefined;
}
