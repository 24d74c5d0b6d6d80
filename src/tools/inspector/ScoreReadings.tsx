import type { ReactNode } from 'react';
import { SCORE_FIELDS } from '#engine/queue/index.ts';
import { describeReading, formatLocalTime, MEANINGS, type InspectionResult } from '#engine/diagnosis/index.ts';
import { BitRuler } from './BitRuler.tsx';

/** No queue writes wider scores. */
const MAX_BITS = 60;

/** The possible meanings of each number that was pasted on its own. */
export function ScoreReadings({ result: { numbers, now } }: { readonly result: InspectionResult }): ReactNode {
  return numbers.map(({ number, readings }) => {
    if (readings.length === 0) return null;
    const packed = readings
      .map(({ meaning }) => meaning)
      .find((meaning) => meaning === 'delayed' || meaning === 'prioritized');
    return (
      <section key={number}>
        <h3>Ways to read {number}</h3>
        <ol className="inspector-list">
          {readings.map((reading) => (
            <li key={reading.meaning} data-reading={reading.meaning}>
              As <b>{MEANINGS[reading.meaning]}</b>, it means {describeReading(number, reading, now)}.
              {reading.at !== undefined && <p className="control-label">Local time: {formatLocalTime(reading.at)}</p>}
            </li>
          ))}
        </ol>
        {packed && Number.isInteger(number) && number < 2 ** MAX_BITS && (
          <BitRuler value={number} fields={SCORE_FIELDS[packed]} />
        )}
      </section>
    );
  });
}
