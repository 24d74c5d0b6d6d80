/** Compares Redis keys with the text in which the fixtures record them. */
import { createHash } from 'node:crypto';
import { toText, type Content } from '#engine/redis/index.ts';

/** Longer keys are recorded as their first members, a count and a digest. */
const MAX_MEMBERS = 12;

const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);

function membersOf(content: Content): readonly string[] {
  switch (content.type) {
    case 'string':
      return [content.value];
    case 'zset':
      return content.members.map(({ member, score }) => `${member}=${score}`);
    case 'hash':
      return content.pairs.map(([field]) => field);
    case 'stream':
      return content.rows.map(({ id }) => id);
    default:
      return content.elements;
  }
}

export function abbreviate(members: readonly string[]): string {
  const start = members.slice(0, MAX_MEMBERS).join(', ');
  return members.length > MAX_MEMBERS ? `${start} … ${members.length} in all, ${digest(members.join('\n'))}` : start;
}

export const keyName = (recorded: string): string => recorded.slice(0, recorded.indexOf(': '));

/** Describes the part of a key that a recording covers, since figures drew only a window of a long key. */
export function describeLike(recorded: string, keys: ReadonlyMap<string, Content>): string {
  const name = keyName(recorded);
  const content = keys.get(name);
  if (!content) return `${name} does not exist`;
  const members = membersOf(content).map((bytes) => toText(bytes).replaceAll('\n', '\\n'));
  const drawn = recorded.slice(name.length + 2).split(', ');
  const count = Number(/ … (\d+) in all/.exec(recorded)?.[1] ?? drawn.length);
  const start = members.indexOf(drawn[0]!);
  return `${name}: ${abbreviate(start === -1 ? members : members.slice(start, start + count))}`;
}

/** Describes only the members that a recording lists, for a figure that drew both ends of a long key. */
export function describeEnds(recorded: string, keys: ReadonlyMap<string, Content>): string {
  const name = keyName(recorded);
  const drawn = new Set(recorded.slice(name.length + 2).split(', '));
  return `${name}: ${membersOf(keys.get(name)!)
    .filter((member) => drawn.has(member))
    .join(', ')}`;
}

/** The members of each list and sorted set. In a queue, that says which state each job is in. */
export function listMembers(keys: ReadonlyMap<string, Content>): string[] {
  return [...keys.keys()].toSorted().flatMap((name) => {
    const content = keys.get(name)!;
    if (content.type === 'list') return `${name}: ${abbreviate(content.elements)}`;
    return content.type === 'zset' ? `${name}: ${abbreviate(content.members.map(({ member }) => member))}` : [];
  });
}

/** A digest of every key and value, drawn or not. */
export function fingerprint(keys: ReadonlyMap<string, Content>): string {
  const entries = [...keys.keys()].toSorted().map((name) => [name, keys.get(name)]);
  return `keys: ${keys.size}, digest: ${digest(JSON.stringify(entries))}`;
}
