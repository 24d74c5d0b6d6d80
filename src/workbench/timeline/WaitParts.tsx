import type { CSSProperties, ReactNode } from 'react';
import { roughTime, type DescribedWait } from '#engine/runtime/index.ts';

/** The causes of one wait, each under a bar that shows its share. */
export function WaitParts({ parts, isTotalled }: DescribedWait): ReactNode {
  if (parts.length < 2) return parts[0] && ` ${parts[0].text}`;
  const shareOf = (some: DescribedWait['parts']): string => `${(100 * sum(some)) / sum(parts)}%`;
  return (
    <>
      {isTotalled && ' These causes took turns, so each time is a total.'}
      <ol className="wait-parts" aria-label="Causes of the wait">
        {parts.map((part, i) => (
          <li
            key={sum(parts.slice(0, i))}
            style={{ '--offset': shareOf(parts.slice(0, i)), '--share': shareOf([part]) } as CSSProperties}
          >
            <strong>For {roughTime(part.ms)}:</strong> {part.text}
          </li>
        ))}
      </ol>
    </>
  );
}

function sum(parts: DescribedWait['parts']): number {
  return parts.reduce((total, { ms }) => total + ms, 0);
}
