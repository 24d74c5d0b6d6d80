import type { Content } from '../../parse/index.ts';
import { numberIn } from '../../parse/text.ts';

/** The members in a reply, whether or not it has their scores. */
export function membersOf(content: Content): readonly string[] {
  if (content.kind === 'scored') return content.entries.map(({ member }) => member);
  return content.kind === 'members' ? content.members : [];
}

export function numberOf(content: Content): number | undefined {
  return content.kind === 'value' ? numberIn(content.value) : undefined;
}

/** The number of elements in a reply, or undefined if it is not a range. */
export function sizeOf(content: Content): number | undefined {
  if (content.kind === 'nothing') return 0;
  if (content.kind === 'scored') return content.entries.length;
  return content.kind === 'members' ? content.members.length : undefined;
}
