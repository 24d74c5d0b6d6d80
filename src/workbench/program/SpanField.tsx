import type { ReactNode } from 'react';
import { formatDuration, parseDuration } from '#lib/time.ts';
import { TextField } from '#ui/controls/fields.tsx';
import { LIMITS } from '#engine/runtime/index.ts';

interface SpanFieldProps {
  readonly label: string;
  readonly value: number;
  readonly min?: number;
  readonly onChange: (ms: number) => void;
}

/** A length of time, typed with its unit. Props are in ms. */
export function SpanField({ value, min = 0, ...rest }: SpanFieldProps): ReactNode {
  function read(text: string): number | undefined {
    const ms = parseDuration(text);
    return ms !== undefined && ms >= min && ms <= LIMITS.duration ? ms : undefined;
  }
  const problem = `Enter a time such as 90 s, 10 min or 2 h, up to ${formatDuration(LIMITS.duration)}.`;
  return (
    <TextField
      {...rest}
      className="lab-span"
      inputMode="text"
      value={formatDuration(value)}
      read={read}
      problem={problem}
    />
  );
}
