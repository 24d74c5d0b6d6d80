import { scoreMeaning, type PackedSet } from '#engine/queue/index.ts';
import { collectKeys } from '../facts/model/collect-keys.ts';
import type { Paste, PastedReply } from '../parse/index.ts';

const isBareSet = ({ command, content }: PastedReply): boolean => !command && content.kind === 'scored';

/** A link has no field for “read as”, so this records the choice as a command on the unnamed queue’s set. */
export function applyReadAs(paste: Paste, readAs: PackedSet | undefined): Paste {
  const bare = paste.replies.filter(isBareSet);
  const isGuessed = ({ content }: PastedReply): boolean =>
    content.kind === 'scored' && scoreMeaning('', content.entries) === readAs;
  if (!readAs || bare.every(isGuessed)) return paste;
  const { name, entries, reverseRanks } = collectKeys({ replies: bare, problems: [] }, readAs).keys[0]!;
  // An ascending excerpt starts at the head of the set. A descending one is not known to reach either end.
  const range = reverseRanks
    ? ['ZREVRANGE', name, String(-entries.length - 1), '-2']
    : ['ZRANGE', name, '0', String(entries.length - 1)];
  const merged: PastedReply = {
    command: [...range, 'WITHSCORES'],
    content: { kind: 'scored', entries: reverseRanks ? entries.toReversed() : entries },
  };
  return {
    ...paste,
    replies: paste.replies.map((reply) => (reply === bare[0] ? merged : reply)).filter((reply) => !isBareSet(reply)),
  };
}
