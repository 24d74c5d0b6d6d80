import type { Content } from './value.ts';

/** One member, field, element or stream entry. Its texts are byte strings. */
export interface Entry {
  readonly name: string;
  /** The score, the field's value or the entry's fields. Empty for other types. */
  readonly detail: string;
  readonly score?: number;
}

/** The entries of a key of any type, in the key's own order. A string has one. */
export function entriesOf(content: Content): Entry[] {
  switch (content.type) {
    case 'string':
      return [{ name: content.value, detail: '' }];
    case 'zset':
      return content.members.map(({ member, score }) => ({ name: member, detail: String(score), score }));
    case 'hash':
      return content.pairs.map(([name, detail]) => ({ name, detail }));
    case 'stream':
      return content.rows.map(({ id, fields }) => ({ name: id, detail: fields.join(' ') }));
    default:
      return content.elements.map((name) => ({ name, detail: '' }));
  }
}
