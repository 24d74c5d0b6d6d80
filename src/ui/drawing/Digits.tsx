import type { ReactNode } from 'react';
import type { Tone } from './tone.ts';

type Whole = number | bigint | string;

interface DigitsProps {
  readonly value: Whole;
  /** Marks the digits that differ from this number's, which are the ones that decide the order. */
  readonly versus?: Whole | undefined;
  /** What the marked digits mean. Defaults to `arrival`. */
  readonly tone?: Tone;
}

/** A score as inline text, in groups of three digits. It takes about 0.72 em a digit. */
export function Digits({ value, versus = value, tone = 'arrival' }: DigitsProps): ReactNode {
  const digits = [...String(value)];
  const others = String(versus).padStart(digits.length).slice(-digits.length);
  const isDifferent = (digit: string, index: number): boolean => digit !== others[index];
  const [first, last] = [digits.findIndex(isDifferent), digits.findLastIndex(isDifferent)];
  return (
    <span className="digits">
      {digits.map((digit, index) => (
        <span
          // oxlint-disable-next-line react/no-array-index-key -- a digit is identified by its position
          key={index}
          data-tone={first <= index && index <= last ? tone : undefined}
        >
          {digit}
        </span>
      ))}
    </span>
  );
}
