import { formatDuration } from '#lib/time.ts';
import type { Content } from '#redis/index.ts';
import { memo, type ReactNode } from 'react';
import { Chip } from '#ui/drawing/Chip.tsx';
import { count as counted } from '#ui/words.ts';
import { MAX_ELEMENTS, MAX_KEYS, type KeyPicture, type KeysShown } from './pictures.ts';
import { readable, shorten } from './text.ts';
import { SortedSet } from './SortedSet.tsx';

const MAX_CHARS = 300;

/** What the elements of each type are called. */
const ELEMENT: Readonly<Record<Content['type'], string>> = {
  string: 'byte',
  list: 'element',
  set: 'member',
  hash: 'field',
  zset: 'member',
  stream: 'message',
};

interface KeysProps {
  readonly keys: KeysShown;
  /** In Unix ms. */
  readonly now: number;
  /** Where in a script the keys stand like this; undefined where they stand as after the last command. */
  readonly when: string | undefined;
}

/** Every key, in the shape in which the lessons draw its type. */
export function Keys({ keys: { pictures, count }, now, when }: KeysProps): ReactNode {
  return (
    <>
      <p className="keys-count">
        {counted(count, 'key')}
        {when && `, ${when}`}
        {count > MAX_KEYS && ` (showing the first ${MAX_KEYS} by name)`}
      </p>
      {pictures.map((picture) => (
        <KeyCard key={picture.key} picture={picture} now={changesInTime(picture) ? now : 0} />
      ))}
    </>
  );
}

function changesInTime({ content, expireAt }: KeyPicture): boolean {
  return expireAt !== undefined || content.type === 'zset';
}

interface KeyCardProps {
  readonly picture: KeyPicture;
  /** In Unix ms. */
  readonly now: number;
}

const KeyCard = memo(function KeyCard({ picture, now }: KeyCardProps): ReactNode {
  const { key, content, size, expireAt } = picture;
  const name = readable(key);
  return (
    <div className="key-card" role="group" aria-label={name}>
      <p className="key-name">
        <b>{name}</b>{' '}
        <span>
          {content.type}, {counted(size, ELEMENT[content.type])}
          {expireAt !== undefined && `, expires in ${formatDuration(expireAt - now, 'coarse')}`}
        </span>
      </p>
      <Shape name={name} content={content} now={now} />
      {content.type !== 'string' && size > MAX_ELEMENTS && (
        <p className="key-more">
          Showing the first {MAX_ELEMENTS} of {size}.
        </p>
      )}
    </div>
  );
});

interface ShapeProps {
  readonly name: string;
  readonly content: Content;
  readonly now: number;
}

function Shape({ name, content, now }: ShapeProps): ReactNode {
  switch (content.type) {
    case 'string':
      return <p className="key-value">{shorten(readable(content.value), MAX_CHARS) || '""'}</p>;
    case 'list':
    case 'set':
      return <Chips name={name} elements={content.elements} />;
    case 'hash':
      return (
        <Rows name={name} rows={content.pairs.map(([field, value]) => ({ member: field, words: [field, value] }))} />
      );
    case 'stream':
      return <Rows name={name} rows={content.rows.map(({ id, fields }) => ({ member: id, words: [id, ...fields] }))} />;
    case 'zset':
      return (
        <SortedSet
          name={name}
          members={content.members.map(({ member, score }) => ({ member: readable(member), score }))}
          now={now}
        />
      );
  }
}

interface ChipsProps {
  readonly name: string;
  readonly elements: readonly string[];
}

function Chips({ name, elements }: ChipsProps): ReactNode {
  return (
    <ol className="key-chips" data-key={name} aria-label={name}>
      {elements.map((element, index) => (
        // A list may hold an element twice.
        // oxlint-disable-next-line react/no-array-index-key
        <li key={`${element} ${index}`} data-member={readable(element)}>
          <Chip>{shorten(readable(element), MAX_CHARS)}</Chip>
        </li>
      ))}
    </ol>
  );
}

interface Row {
  readonly member: string;
  /** What it is called, and what it holds. */
  readonly words: readonly string[];
}

function Rows({ name, rows }: { readonly name: string; readonly rows: readonly Row[] }): ReactNode {
  return (
    <ol className="key-rows" data-key={name} aria-label={name}>
      {rows.map(({ member, words: [first = '', ...others] }) => (
        <li key={member} data-member={readable(member)}>
          <b>{readable(first)}</b> <span>{shorten(others.map(readable).join(' '), MAX_CHARS)}</span>
        </li>
      ))}
    </ol>
  );
}
