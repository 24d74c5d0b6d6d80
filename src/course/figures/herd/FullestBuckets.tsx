import type { ReactNode } from 'react';
import { comeBack, fullestBucket } from './plan.ts';

const RETRIES = 5;
const JITTERS = [0, 0.25, 0.5, 1];

/** The peak load of each retry, with one row per jitter setting. */
export function FullestBuckets(): ReactNode {
  return (
    <table
      // The keyboard must reach a table that is wider than a narrow screen.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
    >
      <thead>
        <tr>
          <th scope="col">jitter</th>
          {Array.from({ length: RETRIES }, (_, retry) => (
            <th key={retry} scope="col">
              retry {retry + 1}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {JITTERS.map((jitter) => (
          <tr key={jitter}>
            <th scope="row">{jitter}</th>
            {comeBack({ delay: 1000, jitter }, RETRIES).map((times, retry) => (
              // A retry's number is its identity.
              // oxlint-disable-next-line react/no-array-index-key
              <td key={retry}>{fullestBucket(times).jobs}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
