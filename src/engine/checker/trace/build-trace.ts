import { formatDuration } from '#lib/time.ts';
import { grouped } from '#engine/redis/index.ts';
import { code, list } from '#lib/words.ts';
import type { Call } from '../actor.ts';
import { describeValue } from '../describe-error.ts';
import type { Failure } from '../failure.ts';
import { describeCommand } from './describe-command.ts';
import type { Recorder, TraceEvent } from './recorder.ts';
import type { Snapshot } from './snapshot.ts';
import type { Row, Trace, TracedCommand } from './trace.ts';

/** A few calls tell the story, and a few commands tell a call's. */
const MAX_CALLS = 10;
const MAX_COMMANDS_PER_CALL = 10;
const MAX_COMMANDS_ABOUT_ORDER = 3;
const MAX_INNER_COMMANDS = 16;
const MAX_LOGS = 20;
/** Shorter gaps, in ms, get no row of their own. */
const MIN_GAP = 20;

/**
 * Condenses a recording. Racing calls and the last call are drawn command by command, others as one exchange each.
 * @param end Redis when the trial ended
 * @returns undefined if no call was made
 */
export function buildTrace(recorder: Recorder, source: string, end: Snapshot, failure?: Failure): Trace | undefined {
  const { events, raced, jobs, skippedCalls } = recorder;
  const byCall = new Map<Call, TraceEvent[]>();
  for (const event of events) if (event.call) byCall.set(event.call, [...(byCall.get(event.call) ?? []), event]);
  const lastCall = failure && events.findLast(({ kind }) => kind !== 'stop')?.call;
  // When jobs come out in the wrong order, the calls that added them matter more than a long take().
  const isAboutOrder = jobs.length > 1 && lastCall !== undefined && lastCall.commands > MAX_COMMANDS_ABOUT_ORDER;
  const moves = events.filter(
    (event) =>
      event.kind === 'command' && event.states.some(({ places }) => `${places}` !== `${event.states[0]!.places}`),
  );
  // A job that never came was last seen in the take() that last moved it.
  const lastMover =
    failure?.details.deadline === undefined ? undefined : moves.findLast(({ call }) => call?.name === 'take')?.call;
  const isDetailed = (call: Call): boolean =>
    (call === lastCall && !isAboutOrder) || call === lastMover || raced.has(call);
  const relevant = [...byCall]
    .filter(([call, own]) => isDetailed(call) || !isIdle(call, own, moves))
    .map(([call]) => call);
  const first = relevant.findIndex((call, index) => raced.has(call) || index >= relevant.length - MAX_CALLS);
  const shown = new Set(relevant.slice(first));
  const logs = new Set(events.filter(({ kind }) => kind === 'log').slice(-MAX_LOGS));

  const rows = events.flatMap((event): Row[] => {
    const { call, actor, snapshot } = event;
    const base = { ...snapshot, actor, commands: [] };
    if (!call || !shown.has(call)) return [];
    if (event.kind === 'stop') return [{ ...base, kind: 'stop', label: event.how, sentence: `${actor} ${event.how}.` }];
    if (event.kind === 'log')
      return logs.has(event)
        ? [{ ...base, kind: 'log', label: event.text, sentence: `${actor} logs ${code(event.text)}.` }]
        : [];
    const sent = byCall.get(call)!.filter((other) => other.kind === 'command');
    if (event.kind === 'return') {
      if (isDetailed(call)) return [describeResult(event, call)];
      const commands = sent.map((other) => describeCommand(other, source, jobs));
      return [
        describeCall(
          event,
          call,
          commands.flatMap((command) => [
            command,
            ...command.commands.map((inner) => ({ ...inner, line: inner.line ?? command.line })),
          ]),
        ),
      ];
    }
    if (!isDetailed(call)) return [];
    const [index, half] = [sent.indexOf(event), MAX_COMMANDS_PER_CALL / 2];
    if (
      sent.length > MAX_COMMANDS_PER_CALL + 1 &&
      index >= half &&
      index < sent.length - half &&
      !moves.includes(event)
    )
      return index === half || moves.includes(sent[index - 1]!)
        ? [note(snapshot, `${actor} sends more commands, which are not shown`)]
        : [];
    const { label, text, reply, line, commands, move, isFaulty } = describeCommand(event, source, jobs);
    const sentence = `${actor} sends ${code(text)} and ${reply === 'blocked' ? 'blocks' : `gets ${code(reply)}`}.`;
    return [{ ...base, kind: 'exchange', label, reply, line, sentence, commands: trim(commands), move, isFaulty }];
  });
  if (rows.length === 0) return undefined;

  const omitted = skippedCalls + (first > 0 ? [...byCall.keys()].indexOf(relevant[first]!) : 0);
  if (omitted > 0) rows.unshift(note(rows[0]!, `${grouped(omitted)} earlier calls are not shown`));
  const deadline = failure?.details.deadline;
  if (deadline !== undefined) rows.push(describeDeadline(end, jobs[0]!, deadline));
  else if (failure) rows.push({ ...rows.pop()!, isFaulty: true });
  else if (end.at > rows.at(-1)!.at) rows.push(note(end, 'Later calls find nothing more to take'));
  return { job: jobs[0], rows: rows.flatMap((row, index) => [...describeGap(rows[index - 1], row), row]) };
}

/** Whether a call returned null and left the job where it was. */
function isIdle({ outcome }: Call, events: readonly TraceEvent[], moves: readonly TraceEvent[]): boolean {
  const isEmpty = outcome !== undefined && 'value' in outcome && outcome.value === null;
  return isEmpty && events.every((event) => event.kind !== 'stop' && !moves.includes(event));
}

function describeResult({ actor, snapshot }: TraceEvent, call: Call): Row {
  const outcome = call.outcome!;
  const reply = 'error' in outcome ? 'error' : describeReturn(outcome.value);
  const ending = 'error' in outcome ? 'throws an error' : reply ? `returns ${code(reply)}` : 'returns';
  const sentence = `${actor}’s ${code(formatCall(call))} ${ending}.`;
  return { ...snapshot, kind: 'result', actor, label: formatCall(call), reply, sentence, commands: [] };
}

function describeCall(event: TraceEvent, call: Call, commands: readonly TracedCommand[]): Row {
  const { reply, ...row } = describeResult(event, call);
  const sentence = `${event.actor} calls ${code(row.label)}${reply ? ` and gets ${code(reply)}` : ''}.`;
  return { ...row, kind: 'exchange', reply, sentence, line: commands.at(-1)?.line, commands: trim(commands) };
}

function describeDeadline(end: Snapshot, job: string, deadline: number): Row {
  const place = end.places.length > 0 ? `appears only in ${list(end.places.map(code))}` : 'is not in any key';
  const label = `Deadline missed at ${formatDuration(deadline)}`;
  const sentence = `A worker should have had ${code(job)} by ${formatDuration(deadline)}. Its id ${place}.`;
  return { ...end, kind: 'deadline', label, sentence, commands: [], isFaulty: true };
}

function describeGap(previous: Row | undefined, { at, kind }: Row): Row[] {
  if (!previous || kind === 'deadline' || at - previous.at < MIN_GAP) return [];
  return [note({ ...previous, at }, `${formatDuration(at - previous.at)} later`)];
}

function note({ at, keys, keyCount, places }: Snapshot, label: string): Row {
  return { at, keys, keyCount, places, kind: 'note', label, sentence: `${label}.`, commands: [] };
}

/** Shortens a long list to its start, its end and the commands that moved the job. */
function trim(commands: readonly TracedCommand[]): TracedCommand[] {
  const half = MAX_INNER_COMMANDS / 2;
  const moves = new Set(commands.filter(({ move }) => move).slice(-half));
  const isKept = (index: number): boolean =>
    index < half || index >= commands.length - half || moves.has(commands[index]!);
  return commands.flatMap(({ text, reply, line, move, isFaulty }, index): TracedCommand[] => {
    if (isKept(index)) return [{ text, reply, line, move, isFaulty }];
    return isKept(index - 1) ? [{ text: '… more commands', reply: '', isFaulty: false }] : [];
  });
}

const formatCall = ({ name, args }: Call): string => `${name}(${args.map(describeValue).join(', ')})`;

const describeReturn = (value: unknown): string | undefined => (value === undefined ? undefined : describeValue(value));
