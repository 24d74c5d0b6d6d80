import type { ReactNode } from 'react';
import { hex, lostBits, SCORE_FIELDS } from '#engine/queue/index.ts';
import { describeReading, formatLocalTime, MEANINGS, type InspectionResult } from '#engine/diagnosis/index.ts';
import { BitRuler } from '#ui/keys/BitRuler.tsx';

/** No queue writes wider scores. */
const MAX_BITS = 60;

function describeBits(score: bigint): string {
  const step = 2 ** lostBits(score);
  const rounding = step > 1 ? ` A double keeps only 53 bits, so scores of this size go in steps of ${step}.` : '';
  return `In hex, this is ${hex(score)}.${rounding}`;
}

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
          <BitRuler
            fields={SCORE_FIELDS[packed]}
            rows={[{ score: BigInt(number), note: describeBits(BigInt(number)) }]}
          />
        )}
      </section>
    );
  });
}
