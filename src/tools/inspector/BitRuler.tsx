import type { ReactNode } from 'react';
import './bit-ruler.css';
import { hex, lostBits, unpackBits, type BitField } from '#engine/queue/index.ts';

interface BitRulerProps {
  /** An integer of any size. */
  readonly value: number;
  /** The packed fields, which add up to 53 bits. */
  readonly fields: readonly BitField[];
}

/** A score in decimal and hex, and each field in binary. */
export function BitRuler({ value, fields }: BitRulerProps): ReactNode {
  const score = BigInt(value);
  const lost = lostBits(score);
  return (
    <div className="bit-ruler">
      <p className="bit-ruler-number">
        <em>Score</em> {String(score)} <span>= {hex(score)}</span>
      </p>
      {unpackBits(score, fields).map((field) => (
        <p key={field.name} className="bit-field">
          {field.name} <b>{String(field.value)}</b> ({field.bits} bits)
          <code>
            {field.value
              .toString(2)
              .padStart(field.bits, '0')
              .replaceAll(/\B(?=(?:.{4})+$)/g, ' ')}
          </code>
        </p>
      ))}
      {lost > 0 && (
        <p className="bit-ruler-lost">
          A double keeps only 53 bits, so scores of this size go in steps of {2 ** lost}.
        </p>
      )}
    </div>
  );
}
