import { matchesGlob } from '#engine/redis/index.ts';
import type { PastedQueue } from '../../facts/model/pasted-queue.ts';
import { MAX_DIAGNOSED, type PasteFacts } from '../../facts/subject.ts';
import { asCode, keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { PastedReply } from '../../parse/index.ts';
import { matchMessage } from '../../parse/messages/match.ts';
import type { Finding } from '../finding.ts';
import { checkLexRanges } from './lex-ranges.ts';
import { correction, diagnoseBounds, findMissingScores } from './range-advice.ts';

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

/** Reports recent failed commands, except those followed by another attempt on the same key, and misread sets. */
export function failedCommands(paste: PasteFacts): Finding[] {
  const { replies, queues } = paste;
  const latest = new Map(replies.slice(-MAX_DIAGNOSED).map((reply) => [reply.command?.[1] ?? '', reply]));
  const failures = [...latest].flatMap(([key, reply]): Finding | [] => {
    const failure = diagnoseFailure(
      reply,
      queues.find(({ keyPrefix }) => key.startsWith(keyPrefix)),
    );
    if (!failure) return [];
    // An earlier search may have found the queue in another database.
    const isElsewhere =
      failure.id === 'no-keys' &&
      queues.some((queue) => queue.part('meta')?.exists && matchesGlob(key, `${queue.keyPrefix}meta`));
    // If the reader carried on, the later replies matter more.
    return { ...failure, severity: reply === replies.at(-1) && !isElsewhere ? failure.severity : 'note' };
  });
  // A corrected range already has `WITHSCORES`.
  const corrected = new Set(failures.map(({ command }) => command?.words[1]));
  const unscored = findMissingScores(replies).filter(({ command }) => !corrected.has(command?.words[1]));
  return [...failures, ...checkLexRanges(paste).slice(-MAX_DIAGNOSED), ...unscored.slice(-MAX_DIAGNOSED)];
}

/** Explains a command that was rejected or looked in the wrong place. */
function diagnoseFailure(reply: PastedReply, queue: PastedQueue | undefined): Finding | undefined {
  const { command = [], content } = reply;
  const [verb = '', key = '', ...args] = command;
  if (content.kind === 'error' && content.message.includes('WRONGTYPE') && key) {
    const read = queue ? READ_COMMANDS.find(([parts]) => parts.test(key))?.[1] : undefined;
    const words = read && read(key)[0] !== verb.toUpperCase() ? read(key) : ['TYPE', key];
    return {
      id: 'wrong-type',
      severity: 'warning',
      title: `${asCode(verb.toUpperCase())} doesn’t work on the key ${keyCode(key)}.`,
      evidence: ['The key holds a different data type.'],
      fix: `Run \`${words[0]}\` instead.`,
      lesson: '/basics/',
      command: correction(words),
    };
  }
  // The table of messages explains the errors that it knows.
  if (content.kind === 'error' && matchMessage(content.message)) return undefined;
  const misread = diagnoseBounds(reply, queue);
  if (misread) return misread;
  if (content.kind === 'error') {
    return {
      severity: 'warning',
      title: `A command failed with ${asCode(content.message)}.`,
      evidence: ['The inspector has no explanation for this error.', 'The reply doesn’t show the state of any jobs.'],
      lesson: undefined,
    };
  }
  const warning = { severity: 'warning', lesson: LESSONS.noWorker } as const;
  if (content.kind !== 'nothing' && !(content.kind === 'value' && content.value === '0')) return undefined;
  if (/^keys$/i.test(verb)) {
    return {
      ...warning,
      id: 'no-keys',
      title: `No key in this database matches ${keyCode(key)}.`,
      evidence: ['The command only searches one database on one server.'],
      fix: 'Check the queue’s name and prefix, or select another database with `-n`.',
    };
  }
  if (!queue || !key.endsWith(':waiting')) return undefined;
  const wait = key.replace(/waiting$/, 'wait');
  return {
    ...warning,
    id: 'wrong-key',
    title: 'BullMQ’s list of waiting jobs is called `wait`.',
    evidence: [`BullMQ doesn’t use ${keyCode(key)}, so the empty reply says nothing about the queue.`],
    fix: 'Read the `wait` list instead.',
    command: correction(/^l/i.test(verb) ? [verb, wait, ...args] : ['LLEN', wait]),
  };
}
