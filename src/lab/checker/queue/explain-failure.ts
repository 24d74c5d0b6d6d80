import { code } from '#ui/words.ts';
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
  return { message, explanation: explanation ?? cause, mark: { line: row.line!, text } };
}

function findSuspect(rows: readonly Row[], last: Row): Suspect | undefined {
  if (last.kind === 'deadline') {
    const crash = rows.findLast(({ kind, label }) => kind === 'stop' && label === 'crashes');
    const row = crash && listCommandsBefore(rows, crash).at(-1);
    return row && { row, text: `${row.actor} crashed after this` };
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
    const [waiting, taken] = jobs.map((id) => members.find(({ job }) => job === id)?.score);
    if (waiting === undefined || taken === undefined) continue;
    if (waiting === taken)
      return `In ${code(name)}, both had the score ${taken}, so Redis sorted them lexicographically.`;
    return `In ${code(name)}, ${code(jobs[1]!)} had the score ${taken} and ${code(jobs[0]!)} had ${waiting}.`;
  }
  return undefined;
}
