import type { ReactNode } from 'react';
import { isTime, SCORES_PER_MS, timeOf, unpackPrioritized, type ScoreMeaning } from '#engine/queue/index.ts';
import { formatScore } from '#engine/redis/index.ts';
import { Chip } from '#ui/drawing/Chip.tsx';
import { ordinal } from '#lib/words.ts';
import {
  decodePriority,
  formatLocalTime,
  formatUtc,
  fromNow,
  jobName,
  memberName,
  TROUBLES,
  type Entry,
} from '#engine/diagnosis/index.ts';

interface ElementRowProps {
  readonly entry: Entry;
  readonly meaning: ScoreMeaning | undefined;
  /** In Unix ms. */
  readonly now: number;
}

export function ElementRow({ entry, meaning = 'number', now }: ElementRowProps): ReactNode {
  const { member, score, position, isNext, troubles } = entry;
  return (
    <li
      value={position}
      data-member={memberName(member)}
      data-score={score === undefined ? undefined : formatScore(score)}
      data-head={isNext || undefined}
    >
      <p className="inspector-row">
        {position !== undefined && <span className="inspector-position">{ordinal(position)}</span>}{' '}
        <Chip>{jobName(member)}</Chip>
        {isNext && <b> next in line</b>}
        {troubles.length > 0 && (
          <span className="control-problem"> {troubles.map((name) => TROUBLES[name].title).join(' · ')}</span>
        )}
      </p>
      {score !== undefined && (
        <dl>
          {Object.entries({ ...decodeScore(score, meaning, now), score: formatScore(score) }).map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
    </li>
  );
}

function decodeScore(score: number, meaning: ScoreMeaning, now: number): Record<string, ReactNode> {
  if (meaning === 'number') return {};
  if (!isTime(meaning)) {
    const priority = decodePriority(score);
    const { tier, arrival } = unpackPrioritized(score);
    return {
      ...(Number.isInteger(priority) && priority >= 0
        ? { tier: formatField(tier) }
        : { priority: formatField(priority).replace('-', '−') }),
      ...(priority === tier && { arrival: formatField(arrival) }),
    };
  }
  const ms = timeOf(score, meaning);
  const date = formatUtc(ms);
  return {
    when: fromNow(ms - now),
    UTC: date ? <time dateTime={date}>{date}</time> : 'no date',
    'local time': formatLocalTime(ms) ?? 'no date',
    ...(meaning === 'delayed' && { discriminator: formatField(score - ms * SCORES_PER_MS) }),
  };
}

/** Formats one field of a score. An infinite score has no fields. */
function formatField(number: number): string {
  return Number.isFinite(number) ? String(number) : 'none';
}
