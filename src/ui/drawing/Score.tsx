import type { ReactNode } from 'react';
import { Digits } from './Digits.tsx';
import { Item, type ItemProps } from './Item.tsx';
import type { Tone } from './tone.ts';

interface ScoreField {
  /** For screen readers, such as `priority`. */
  readonly name: string;
  readonly value: ReactNode;
  readonly tone: Tone;
}

interface ScoreProps extends Omit<ItemProps, 'children' | 'className' | 'tone'> {
  readonly width: number;
  /** The high bits first. */
  readonly fields: readonly ScoreField[];
  /** The raw score, printed in the 20 px under the fields. */
  readonly score?: number | string | undefined;
  /** Marks the digits of `score` that differ from this. */
  readonly versus?: number | string | undefined;
}

/** A composite score as coloured fields. The height defaults to 26 px. */
export function Score({ fields, score, versus, height = 26, ...item }: ScoreProps): ReactNode {
  return (
    <Item {...item} height={height} className="score-fields">
      {fields.map(({ name, value, tone }) => (
        <b key={name} data-tone={tone}>
          <span className="visually-hidden">{name} </span>
          {value}
        </b>
      ))}
      {score !== undefined && (
        <span className="raw-score">
          = <Digits value={score} versus={versus} />
        </span>
      )}
    </Item>
  );
}
