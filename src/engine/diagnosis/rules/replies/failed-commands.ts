import { matchesGlob } from '#engine/redis/index.ts';
import { bySeverity, type Diagnosis } from '../../diagnosis.ts';
import type { PastedQueue } from '../../facts/model/pasted-queue.ts';
import { asCode, keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { Paste, PastedReply } from '../../parse/index.ts';
import { matchMessage } from '../../parse/messages/match.ts';
import { shellLine } from '../../shell-command.ts';
import { generalSubject, MAX_DIAGNOSED, type Subject } from '../../verdict/subject.ts';
import { diagnoseBounds, findMissingScores, type Advice } from './range-advice.ts';

/** A bounded read for each of a BullMQ queue’s keys. */
const READ_COMMANDS: readonly (readonly [parts: RegExp, read: (key: string) => readonly string[]])[] = [
  [/:(?:wait|active|paused)$/, (key) => ['LRANGE', key, '-10', '-1']],
  [
    /:(?:delayed|prioritized|completed|failed|repeat|waiting-children|marker|priority)$/,
    (key) => ['ZRANGE', key, '0', '9', 'WITHSCORES'],
  ],
  [/:meta$/, (key) => ['HGETALL', key]],
  [/:(?:pc|id|limiter|lock)$/, (key) => ['GET', key]],
  [/:stalled$/, (key) => ['SRANDMEMBER', key, '10']],
  [/:events$/, (key) => ['XREVRANGE', key, '+', '-', 'COUNT', '10']],
];

/** Reports recent failed commands, except those followed by another attempt on the same key, and missing scores. */
export function failedCommands({ replies, connection }: Paste, queues: readonly PastedQueue[]): Subject {
  const latest = new Map(replies.slice(-MAX_DIAGNOSED).map((reply) => [reply.command?.[1] ?? '', reply]));
  const failures = [...latest].flatMap(([key, reply]) => {
    const failure = diagnoseFailure(
      reply,
      queues.find(({ keyPrefix }) => key.startsWith(keyPrefix)),
    );
    if (!failure) return [];
    // An earlier search may have found the queue in another database.
    const isElsewhere =
      failure.diagnosis.id === 'no-keys' &&
      queues.some((queue) => queue.part('meta')?.exists && matchesGlob(key, `${queue.keyPrefix}meta`));
    // If the reader carried on, the later replies matter more.
    const severity = reply === replies.at(-1) && !isElsewhere ? failure.diagnosis.severity : 'note';
    return [{ ...failure, diagnosis: { ...failure.diagnosis, severity } }];
  });
  // A corrected range already has `WITHSCORES`.
  const corrected = new Set(failures.map(({ correction }) => correction?.[1]));
  const unscored = findMissingScores(replies).filter(({ correction }) => !corrected.has(correction?.[1]));
  const advice: readonly Advice[] = [...failures, ...unscored.slice(-MAX_DIAGNOSED)];
  return generalSubject(
    advice.map(({ diagnosis }) => diagnosis).toSorted(bySeverity),
    advice.flatMap(({ correction, purpose = 'Replaces the command that didn’t work.' }) =>
      correction ? [{ line: shellLine(correction, connection), purpose }] : [],
    ),
  );
}

/** Explains a command that was rejected or looked in the wrong place. */
function diagnoseFailure(reply: PastedReply, queue: PastedQueue | undefined): Advice | undefined {
  const { command = [], content } = reply;
  const [verb = '', key = '', ...args] = command;
  if (content.kind === 'error' && content.message.includes('WRONGTYPE') && key) {
    const read = queue ? READ_COMMANDS.find(([parts]) => parts.test(key))?.[1] : undefined;
    const correction = read && read(key)[0] !== verb.toUpperCase() ? read(key) : ['TYPE', key];
    const title = `${asCode(verb.toUpperCase())} doesn’t work on the key ${keyCode(key)}.`;
    return {
      diagnosis: warning(
        'wrong-type',
        title,
        'The key holds a different data type.',
        `Run \`${correction[0]}\` instead.`,
      ),
      correction,
    };
  }
  // The table of messages explains the errors that it knows.
  if (content.kind === 'error' && matchMessage(content.message)) return undefined;
  const misread = diagnoseBounds(reply, queue);
  if (misread) return misread;
  if (content.kind === 'error') {
    return {
      diagnosis: warning(
        'command-failed',
        `A command failed with ${asCode(content.message)}.`,
        'The reply doesn’t show the state of any jobs.',
      ),
    };
  }
  if (content.kind !== 'nothing' && !(content.kind === 'value' && content.value === '0')) return undefined;
  if (/^keys$/i.test(verb)) {
    return {
      diagnosis: warning(
        'no-keys',
        `No key in this database matches ${keyCode(key)}.`,
        'The command only searches one database on one server.',
        'Check the queue’s name and prefix, or select another database with `-n`.',
      ),
    };
  }
  if (!queue || !key.endsWith(':waiting')) return undefined;
  const wait = key.replace(/waiting$/, 'wait');
  return {
    diagnosis: warning(
      'wrong-key',
      'BullMQ’s list of waiting jobs is called `wait`.',
      `BullMQ doesn’t use ${keyCode(key)}, so the empty reply says nothing about the queue.`,
      'Read the `wait` list instead.',
    ),
    correction: /^l/i.test(verb) ? [verb, wait, ...args] : ['LLEN', wait],
  };
}

function warning(id: string, title: string, evidence: string, fix?: string): Diagnosis {
  return {
    id,
    severity: 'warning',
    title,
    evidence: [evidence],
    fix,
    lesson: id === 'wrong-type' ? '/basics/' : LESSONS.noWorker,
  };
}
