import { hasQueuePrefix, timeUnitOf } from '#engine/queue/index.ts';
import type { Pitfall } from './pitfall.ts';
import { scoreArguments } from './score-arguments.ts';

/** Explains a `ZADD` that schedules a member which is already in the set. An option such as `XX` shows intent. */
export function findRepeatedMember(
  command: readonly string[],
  isMember: (member: string) => boolean,
): Pitfall | undefined {
  const { options, entries } = scoreArguments(command);
  if (options.length > 0 || hasQueuePrefix(command[1] ?? '')) return undefined;
  const members = entries.filter(([score]) => timeUnitOf(Number(score))).map(([, member]) => member);
  if (new Set(members).size === members.length && !members.some(isMember)) return undefined;
  return {
    id: 'repeated-member',
    title: '`ZADD` was given the same member again, so only its last score is kept.',
    why: 'The members of a sorted set are unique, so two jobs with the same payload become one.',
    fix: 'If they are separate jobs, put a unique id in each member.',
    lesson: '/field-notes/same-payload/',
  };
}
