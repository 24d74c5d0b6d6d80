import { bitLength, lostBits, unpackBits, type BitField } from '#engine/queue/index.ts';
import type { ReactNode } from 'react';
import './bit-ruler.css';

interface BitRulerProps {
  /** The high field and the low field, which add up to 53 bits. */
  readonly fields: readonly BitField[];
  /** Each `score` is exact, so it may be one that a double has to round. */
  readonly rows: readonly { readonly name?: string; readonly score: bigint; readonly note?: string }[];
  /** Marks the first bit that differs between neighbours. The rows must be in score order, without ties. */
  readonly isCompared?: boolean;
}

/** Hides a part of the picture from screen readers, search and the Markdown copy. */
const PICTURE_ONLY = { 'aria-hidden': true, 'data-search-ignore': true };

/** Draws scores in binary. Every row collapses the same leading zeros, so that the digits line up. */
export function BitRuler({ fields, rows, isCompared }: BitRulerProps): ReactNode {
  const unpacked = rows.map(({ score }) => unpackBits(score, fields));
  const differences = isCompared ? rows.slice(1).map(({ score }, row) => bitLength(score ^ rows[row]!.score) - 1) : [];
  const sideOf = (place: number): string => (place < fields[1]!.bits ? 'low' : 'high');

  function drawDigit(row: number, place: number): ReactNode {
    const isJoined = differences[row - 1] === place || undefined;
    const mark = isJoined || differences[row] === place ? sideOf(place) : undefined;
    const { score } = rows[row]!;
    return (
      <span key={place} data-bit={place} data-mark={place < lostBits(score) ? 'lost' : mark} data-joined={isJoined}>
        {(score >> BigInt(place)) & 1n}
      </span>
    );
  }

  function drawField(row: number, at: number): ReactNode {
    const { name, bits, value } = unpacked[row]![at]!;
    const lowest = at === 0 ? fields[1]!.bits : 0;
    const needed = 1 + Math.max(...unpacked.map((each) => bitLength(each[at]!.value)));
    const length = needed < bits - 1 ? needed : bits;
    const places = Array.from({ length }, (_, index) => lowest + length - 1 - index);
    return (
      <div data-field={name}>
        <small {...PICTURE_ONLY}>{at === 0 && isCompared ? 'high' : `${sideOf(lowest)} ${bits}`} bits</small>
        <div className="bit-digits" data-short={length <= 4 || undefined} {...PICTURE_ONLY}>
          {length < bits && <i>{drawDigit(row, lowest + bits - 1)}</i>}
          <span>{places.flatMap((place) => [place % 4 === 3 && ' ', drawDigit(row, place)])}</span>
        </div>
        {name} {name === 'milliseconds' ? value : value.toLocaleString('en-GB')}
      </div>
    );
  }

  return (
    <figure className="bit-ruler not-content" data-compared={isCompared || undefined}>
      <ul>
        {rows.map(({ name, score, note }, row) => (
          <li key={score} data-score={score}>
            <span>
              {name && <code>{name}</code>} score {score}
            </span>
            {drawField(row, 0)}
            {drawField(row, 1)}
            {note && <p>{note}</p>}
          </li>
        ))}
      </ul>
      {differences.map((place, row) => (
        <p key={rows[row]!.score}>
          <span data-mark={sideOf(place)} />
          <code>{rows[row]!.name}</code> and <code>{rows[row + 1]!.name}</code> first differ in the {sideOf(place)}{' '}
          bits, where <code>{rows[row]!.name}</code> has the 0, so it runs sooner.
        </p>
      ))}
    </figure>
  );
}
