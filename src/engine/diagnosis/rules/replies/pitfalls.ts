/** Looks for the pitfalls of sorted sets and transactions in pasted commands. */
import { findUnconfirmed } from '../../facts/model/unconfirmed.ts';
import type { PasteFacts } from '../../facts/subject.ts';
import type { PastedReply } from '../../parse/index.ts';
import type { Pitfall } from '../../pitfalls/pitfall.ts';
import { findRoundedScore } from '../../pitfalls/rounding.ts';
import { findRepeatedMember } from '../../pitfalls/same-member.ts';
import { findUnitMismatch, scoreBounds } from '../../pitfalls/units.ts';
import { ABORTED_EXEC, UNCONFIRMED_EXEC } from '../../pitfalls/watch.ts';
import type { Finding } from '../finding.ts';

/** Reports each pitfall once. */
export function findPitfalls(paste: PasteFacts): Finding[] {
  const accepted = paste.replies.filter(({ content }) => content.kind !== 'error');
  return [
    ...toFindings(checkTransactions(paste), 'warning'),
    ...toFindings(checkBounds(accepted), 'warning'),
    ...toFindings(
      findFirst(accepted, ({ command = [] }) => findRoundedScore(command)),
      'warning',
    ),
    ...toFindings(checkMembers(accepted), 'note'),
  ];
}

function toFindings(pitfall: Pitfall | undefined, severity: Finding['severity']): Finding[] {
  if (!pitfall) return [];
  const { why, ...finding } = pitfall;
  return [{ ...finding, severity, evidence: [why] }];
}

function findFirst(
  replies: readonly PastedReply[],
  check: (reply: PastedReply) => Pitfall | undefined,
): Pitfall | undefined {
  for (const reply of replies) {
    const pitfall = check(reply);
    if (pitfall) return pitfall;
  }
  return undefined;
}

function checkTransactions(paste: PasteFacts): Pitfall | undefined {
  if (paste.replies.some(({ command, content }) => content.kind === 'nothing' && /^exec$/i.test(command?.[0] ?? '')))
    return ABORTED_EXEC;
  return findUnconfirmed(paste).size > 0 ? UNCONFIRMED_EXEC : undefined;
}

/** Compares each range with all the scores that the paste shows for its key, because people often list them afterwards. */
function checkBounds(replies: readonly PastedReply[]): Pitfall | undefined {
  const extents = new Map<string | undefined, readonly [lowest: number, highest: number]>();
  for (const reply of replies) {
    const key = reply.command?.[1];
    for (const score of scoresIn(reply)) {
      const [lowest, highest] = extents.get(key) ?? [score, score];
      extents.set(key, [Math.min(lowest, score), Math.max(highest, score)]);
    }
  }
  return findFirst(replies, ({ command = [] }) => {
    const extent = extents.get(command[1]);
    return extent && findUnitMismatch(scoreBounds(command), ...extent);
  });
}

function scoresIn({ command, content }: PastedReply): readonly number[] {
  if (content.kind === 'scored') return content.entries.map(({ score }) => score);
  return content.kind === 'value' && /^zscore$/i.test(command?.[0] ?? '') ? [Number(content.value)] : [];
}

/** Finds a member that is added twice in a run of `ZADD`s. Any other command might have removed it. */
function checkMembers(replies: readonly PastedReply[]): Pitfall | undefined {
  const added = new Set<string>();
  return findFirst(replies, ({ command = [], content }) => {
    const [verb = '', key] = command;
    const pitfall = findRepeatedMember(command, (member) => added.has(`${key} ${member}`));
    if (content.kind !== 'scored' || !/^zadd$/i.test(verb)) added.clear();
    else for (const { member } of content.entries) added.add(`${key} ${member}`);
    return pitfall;
  });
}
