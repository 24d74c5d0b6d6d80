import { formatDuration } from '#lib/time.ts';
import type { Content } from '#engine/redis/index.ts';
import { memo, type ReactNode } from 'react';
import { toCards } from '#ui/keys/cards.ts';
import { labelSize } from '#ui/keys/label-size.ts';
import { KeyCards } from '#ui/keys/KeyCards.tsx';
import { count as counted } from '#lib/words.ts';
import { MAX_ELEMENTS, MAX_KEYS, type KeyPicture, type KeysShown } from '#workbench/prompt/pictures.ts';
import { readable, shorten } from '#workbench/prompt/text.ts';
import { SortedSet } from './SortedSet.tsx';

const MAX_CHARS = 300;

interface KeysProps {
  readonly keys: KeysShown;
  /** In Unix ms. */
  readonly now: number;
  /** The point in a script that is shown, or undefined for the state after the last command. */
  readonly when: string | undefined;
}

/** Every key, drawn the way the lessons draw its type. */
export function Keys({ keys: { pictures, count, database }, now, when }: KeysProps): ReactNode {
  return (
    <>
      <p className="keys-count">
        {counted(count, 'key')}
        {database > 0 && ` in database ${database}`}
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
          {labelSize(content.type, size)}
          {expireAt !== undefined && `, expires in ${formatDuration(expireAt - now, 'coarse')}`}
        </span>
      </p>
      <Shape name={name} content={content} now={now} />
      {content.type !== 'string' && size > MAX_ELEMENTS && (
        <p className="key-more">
          Showing the first {MAX_ELEMENTS} of {size.toLocaleString('en-GB')}.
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
  if (content.type === 'string') return <p className="key-value">{decode(content.value) || '""'}</p>;
  if (content.type === 'zset') return <SortedSet name={name} content={content} now={now} />;
  const layout = content.type === 'hash' || content.type === 'stream' ? 'table' : 'wrap';
  return <KeyCards name={name} cards={toCards(content, { decode })} layout={layout} />;
}

function decode(bytes: string): string {
  return shorten(readable(bytes), MAX_CHARS);
}
