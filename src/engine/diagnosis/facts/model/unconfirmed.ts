import type { Paste, PastedReply } from '../../parse/index.ts';

/** Returns the commands without replies from a `WATCH` to its `EXEC`, if the paste doesn’t show whether that was aborted. */
export function findUnconfirmed({ replies, time }: Pick<Paste, 'replies' | 'time'>): ReadonlySet<PastedReply> {
  const unconfirmed = new Set<PastedReply>();
  // MONITOR, which has a time and no replies, only lists commands that ran.
  if (time !== undefined) return unconfirmed;
  let pending: PastedReply[] | undefined;
  for (const reply of replies) {
    const verb = reply.command?.[0]?.toUpperCase();
    const isUnanswered = reply.content.kind === 'unanswered';
    if (verb === 'WATCH') pending = [];
    if (isUnanswered) pending?.push(reply);
    if (verb !== 'EXEC') continue;
    if (isUnanswered) for (const command of pending ?? []) unconfirmed.add(command);
    pending = undefined;
  }
  return unconfirmed;
}
