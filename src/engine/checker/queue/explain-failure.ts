import { code, list } from '#lib/words.ts';
import { clip } from '../describe-error.ts';
import type { Failure } from '../failure.ts';
import type { Recorder } from '../trace/recorder.ts';
import { mentions, type Snapshot } from '../trace/snapshot.ts';
import type { Row, TracedCommand, TracedKey } from '../trace/trace.ts';
import { LEASE, TOLERANCE } from './ledger.ts';
import { PRODUCER } from './queue-driver.ts';
import type { ReportedFailure } from './report.ts';

export type Explained = Pick<ReportedFailure, 'message' | 'explanation' | 'mark'>;

/** A command, which is a row of its own unless it is `inner` to a script, a transaction or a folded call. */
interface Step {
  readonly row: Row;
  readonly inner?: TracedCommand | undefined;
}

interface Suspect extends Step {
  /** A few words for its line in the editor. */
  readonly text: string;
  /** Set if the step shows what went wrong, and not only where. */
  readonly cause?: string;
}

/** Adds the likeliest cause and line to a failure, and marks and opens the row that shows the cause. */
export function explainFailure({ message, details }: Failure, rows: readonly Row[], recorder: Recorder): Explained {
  const last = rows.at(-1);
  const expiry = findExpiry(rows) ?? findMissedKey(rows, recorder);
  const sentences = [
    last?.kind === 'deadline' ? last.sentence : details.explanation,
    describeOrder(recorder),
    describeAdd(rows, recorder),
    !expiry && describeMissedKeys(recorder),
  ];
  const explain = (cause?: string): string | undefined => [...sentences, cause].filter(Boolean).join(' ') || undefined;
  const [unawaited] = recorder.unawaited;
  if (unawaited) {
    const { name, line } = unawaited;
    const hint = `Nothing waited for the reply to ${code(clip(name))} on line ${line}. Is an \`await\` missing?`;
    return { message, explanation: explain(hint), mark: { line, text: 'Not awaited' } };
  }
  const suspect = expiry ?? (last && findSuspect(rows, last));
  if (suspect) suspect.row.isOpen = true;
  const interrupted = findInterruptedFinish(rows, recorder);
  if (interrupted) {
    const { row, text, cause } = interrupted;
    row.isFaulty = true;
    return { message, explanation: [cause, ...sentences].filter(Boolean).join(' '), mark: { line: row.line!, text } };
  }
  if (details.line)
    return { message, explanation: explain(expiry?.cause), mark: { line: details.line, text: 'Stopped here' } };
  if (!suspect) return { message, explanation: explain() };
  const { row, inner, text, cause } = suspect;
  if (cause) (inner ?? row).isFaulty = true;
  const line = inner?.line ?? row.line;
  return { message, explanation: explain(cause), mark: line === undefined ? undefined : { line, text } };
}

const listSteps = (rows: readonly Row[]): Step[] =>
  rows.flatMap((row): Step[] => (row.commands.length > 0 ? row.commands.map((inner) => ({ row, inner })) : [{ row }]));

const textOf = ({ row, inner }: Step): string => inner?.text ?? row.label;
const nameOf = (step: Step): string => code(textOf(step));
const replyOf = ({ row, inner }: Step): string => (inner ?? row).reply ?? '';

const without = (keys: readonly string[], others: readonly string[]): string[] =>
  keys.filter((key) => !others.includes(key));

function findSuspect(rows: readonly Row[], last: Row): Suspect | undefined {
  if (last.kind === 'deadline') {
    const crash = rows.findLast(({ kind, label }) => kind === 'stop' && label === 'crashes');
    const crashed = crash && listCommandsBefore(rows, crash).at(-1);
    const removal = findRemoval(rows);
    if (!crashed) return removal;
    // Nothing crashes in the middle of a script, and a later removal is not the crash's fault.
    if (removal && (removal.inner || rows.indexOf(removal.row) > rows.indexOf(crash))) return removal;
    return { ...(removal?.row === crashed && removal), row: crashed, text: `${crashed.actor} crashed after this` };
  }
  const sent = listCommandsBefore(rows, last);
  const refused = sent.find((row) => row.isFaulty && row !== last);
  if (refused) return { row: refused, text: 'Redis refused this' };
  const id = /^['"](.+)['"]$/.exec(last.reply ?? '')?.[1];
  const lost = id && sent.findLast(({ label, reply }) => /^[ZSLH](?:REM|DEL) /.test(label) && reply === '0');
  if (lost) {
    const cause = `${lost.actor}’s ${code(lost.label)} removed nothing, but ${code(last.label)} still returned the job.`;
    return { row: lost, text: `${lost.actor} got 0 here`, cause };
  }
  const source = id && listSteps(sent).findLast((step) => mentions(replyOf(step), id));
  if (source)
    return findFailedClaim(rows, source, id) ?? { ...source, text: `${source.row.actor} got ${clip(id, 24)} here` };
  const row = sent.at(-1);
  return row && { row, text: `${row.actor} got ${clip(row.reply ?? 'no reply', 24)} here` };
}

/** Matches the name and key of a write that can serve as a claim. */
const CLAIM = /^(?:[ZS]ADD|H?SET(?:NX)?|P?SETEX|GETSET|[ZH]?INCR(?:BY)?|[ZSL]REM|H?DEL|SMOVE) \S+/;

/** Finds the write with which two workers both tried to claim a job that they had read. */
function findFailedClaim(rows: readonly Row[], read: Step, id: string): Suspect | undefined {
  const last = rows.at(-1)!;
  const rival = rows.findLast(
    ({ actor, kind, reply }) => kind === 'result' && actor !== last.actor && reply === last.reply,
  );
  // A pop is a claim in itself, so whatever follows it is not to blame.
  if (!rival || (read.inner ?? read.row).move) return undefined;
  const claimOf = (step: Step): string | undefined =>
    mentions(textOf(step), id) ? CLAIM.exec(textOf(step))?.[0] : undefined;
  const sent = listCommandsBefore(rows, last);
  const second = listSteps(sent.slice(sent.indexOf(read.row) + 1)).find(claimOf);
  const first =
    second && listSteps(listCommandsBefore(rows, rival)).findLast((step) => claimOf(step) === claimOf(second));
  if (!first) return undefined;

  const reply = replyOf(second);
  const exchanges = [first, second].map(
    (step) => `${step.row.actor} sent ${nameOf(step)} and got ${code(replyOf(step))}.`,
  );
  const hasMovedScore = /^ZADD .* CH /i.test(textOf(second)) && reply === '1' && textOf(first) !== textOf(second);
  const reason =
    reply !== replyOf(first)
      ? 'The replies differ, but both calls still returned the job.'
      : hasMovedScore
        ? '`CH` counts any change of score, and the two scores differ, so both claims succeeded. Read and claim the job in one script.'
        : 'The replies are the same, so neither worker could tell that the other had the job.';
  return { ...second, text: `${last.actor} got ${clip(reply, 24)} here`, cause: [...exchanges, reason].join(' ') };
}

/** Finds the last command of a `finish()` that crashed. The search tries the run without a crash first, so this is the cause. */
function findInterruptedFinish(rows: readonly Row[], { events, jobs: [job] }: Recorder): Suspect | undefined {
  if (!events.some(({ kind, call }) => kind === 'stop' && call?.name === 'finish' && !call.outcome)) return undefined;
  const crash = rows.find(({ kind, label }) => kind === 'stop' && label === 'crashes');
  const row = crash && listCommandsBefore(rows, crash).at(-1);
  if (!row) return undefined;
  const left = job && row.places.length > 0 ? `, and left ${code(job)} in ${list(row.places.map(code))}` : '';
  const cause = `Earlier, ${row.actor} crashed inside \`finish()\`, after ${code(row.label)}${left}.`;
  return { row, text: `${row.actor} crashed after this`, cause };
}

const listMoves = (rows: readonly Row[]): (Step & NonNullable<Row['move']>)[] =>
  listSteps(rows).flatMap((step) => {
    const { move } = step.inner ?? step.row;
    return move ? [{ ...step, ...move }] : [];
  });

/** Finds the latest command that set a TTL on one of these keys. */
function findTtlCommand(rows: readonly Row[], keys: readonly string[]): (Suspect & { key: string }) | undefined {
  for (const step of listSteps(rows).toReversed()) {
    const command = textOf(step);
    const key = keys.find((name) => /^P?(?:EXPIRE|SET|GETEX)/.test(command) && `${command} `.includes(` ${name} `));
    if (key && step.row.keys.some(({ name, type }) => name === key && type.includes('expires')))
      return { ...step, key, text: 'This TTL ran out' };
  }
  return undefined;
}

/** Finds the TTL of a key that expired with a lost job in it. After a crash, that could be a lease, so it is ignored. */
function findExpiry(rows: readonly Row[]): Suspect | undefined {
  const end = rows.at(-1);
  if (end?.kind !== 'deadline' || rows.some(({ label }) => label === 'crashes')) return undefined;
  const step = findTtlCommand(rows, without(listMoves(rows).at(-1)?.after ?? [], end.places));
  return step && { ...step, cause: `It was in ${code(step.key)} until that key expired, because of ${nameOf(step)}.` };
}

/** Finds the TTL of an expired key that the code still needed, unless it is short enough for a lock or a lease. */
function findMissedKey(rows: readonly Row[], { expiries }: Recorder): Suspect | undefined {
  const keys = [...expiries.missed].filter(([, ttl]) => ttl > LEASE + TOLERANCE).map(([key]) => key);
  const step = findTtlCommand(
    rows.filter(({ at }) => at <= expiries.idleSince),
    keys,
  );
  return step && { ...step, cause: `While the queue was idle, ${code(step.key)} expired because of ${nameOf(step)}.` };
}

function describeMissedKeys({ expiries }: Recorder): string | undefined {
  const keys = [...expiries.missed.keys()].slice(0, 3).map((key) => code(clip(key)));
  return keys.length > 0 ? `While the queue was idle, ${list(keys)} expired.` : undefined;
}

/** The command that took the job out of a key, unless its call left the job in another one. */
function findRemoval(rows: readonly Row[]): Suspect | undefined {
  const removal = listMoves(rows).at(-1);
  if (!removal) return undefined;
  const { row, inner, before, after } = removal;
  const moves = listMoves(listCommandsBefore(rows, row));
  if (without(after, moves[0]?.before ?? before).length > 0) return undefined;
  const keys = without(before, after);
  const origins = without(moves[0]?.before ?? [], before);
  const isScript = inner !== undefined && row.label.endsWith(' script');
  const sentences = [
    origins.length > 0 && `${row.actor} moved it from ${list(origins.map(code))} to ${list(keys.map(code))}.`,
    `${origins.length > 0 ? 'Then' : `${row.actor}’s`} ${nameOf(removal)} removed it from ${list(keys.map(code))}, and nothing put it back.`,
    isScript && `The script returned ${code(row.reply!)}.`,
  ];
  return { row, inner, text: `${row.actor} removed the job here`, cause: sentences.filter(Boolean).join(' ') };
}

/** A race or crash in `add()` shows only some calls later, so the explanation points back to it. */
function describeAdd(rows: readonly Row[], { raced }: Recorder): string | undefined {
  const add = [...raced].find(({ name }) => name === 'add');
  const rival = add && [...raced].find(({ actor }) => actor !== add.actor);
  if (rival)
    return `Earlier, ${code(add.args[0] as string)} was added during ${rival.actor.name}’s ${code(`${rival.name}()`)}.`;
  const crash = rows.find(({ kind, label, actor }) => kind === 'stop' && label === 'crashes' && actor === PRODUCER);
  const sent = crash && listCommandsBefore(rows, crash).at(-1);
  return sent && `Earlier, the producer crashed inside \`add()\`, after ${code(sent.label)}.`;
}

/** The commands of the call that `end` belongs to, up to and including it. */
function listCommandsBefore(rows: readonly Row[], end: Row): Row[] {
  const own = rows.slice(0, rows.indexOf(end) + 1).filter(({ actor }) => actor === end.actor);
  // An earlier call either ends in a result or is a single row named after its function.
  const start = own.slice(0, -1).findLastIndex(({ kind, label }) => kind === 'result' || /^\w+\(/.test(label)) + 1;
  return own.slice(start).filter(({ kind, line }) => kind === 'exchange' && line !== undefined);
}

const isIn = ({ keys }: Snapshot, key: string, { name, score }: TracedKey['members'][number]): boolean =>
  keys.some(
    (other) => other.name === key && other.members.some((member) => member.name === name && member.score === score),
  );

/** For two jobs in the wrong order, compares their scores and says where the one that should have run was. */
function describeOrder({ jobs, events }: Recorder): string | undefined {
  if (jobs.length !== 2) return undefined;
  const take = events.findLast(({ kind, call }) => kind === 'return' && `${Object(call?.outcome).value}` === jobs[1]);
  const states = events.flatMap((event) => (event.kind === 'command' && event.call === take?.call ? event.states : []));
  const places = states.at(-1)?.places ?? [];
  for (const { name, members } of states.toReversed().flatMap(({ keys }) => keys)) {
    const [waiting, taken] = jobs.map((id) => members.find(({ job }) => job === id));
    if (waiting?.score === undefined || taken?.score === undefined) continue;
    // A score that this take() wrote and left there is a lease, which had no say in the order.
    if (isIn(states.at(-1)!, name, taken) && !isIn(states[0]!, name, taken)) continue;
    const first = `In ${code(name)}, ${code(taken.name)}`;
    if (waiting.score === taken.score)
      return `${first} and ${code(waiting.name)} both had the score ${taken.score}. Redis sorts ties lexicographically.`;
    const isLeft = states[0]!.places.includes(name) && places.includes(name);
    const scores = `${first} had the score ${taken.score} and ${code(waiting.name)} had ${waiting.score}.`;
    return isLeft ? `${scores} That \`take()\` left ${code(jobs[0]!)} in ${code(name)}.` : scores;
  }
  return places.length > 0 ? `The id ${code(jobs[0]!)} was in ${list(places.map(code))}.` : undefined;
}
