import type { ReactNode } from 'react';
import '#ui/drawing/drawing.css';
import { JobCard } from '#ui/keys/JobCard.tsx';
import type { Card, JobGroup } from './queue-picture.ts';

const SLOTS = 4;
/** Ids often differ only at the end, so a long one loses its middle and keeps this many final characters. */
const ENDING = 4;
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact' });

/** The first few jobs of a group, and how many more there are. CSS lays them out, so they reflow when printed. */
export function JobCards({ label, count, cards }: JobGroup): ReactNode {
  const shown = cards.slice(0, count > SLOTS ? SLOTS - 1 : SLOTS);
  const more = count - shown.length;
  return (
    <ol className="queue-cards" aria-label={label}>
      {shown.map((card, index) => (
        // A Redis list can hold the same id twice.
        // oxlint-disable-next-line react/no-array-index-key
        <JobEntry key={index} {...card} />
      ))}
      {more > 0 && (
        <li className="item empty-slot queue-more">
          +{more < 100_000 ? more.toLocaleString('en') : COMPACT.format(more)} more
        </li>
      )}
    </ol>
  );
}

function JobEntry({ id, detail, state, faultTone, wait, bound, lock }: Card): ReactNode {
  // An ordinary space would collapse where the two parts meet.
  const characters = Array.from(id.replaceAll(/\s/g, '\u00A0'));
  return (
    <li title={id} data-tone={faultTone ?? 'muted'}>
      <JobCard state={state}>
        <span className="visually-hidden">{id}</span>
        <b aria-hidden="true">
          <span>{characters.slice(0, -ENDING).join('')}</span>
          {characters.slice(-ENDING).join('')}
        </b>
        <span>{faultTone ? <b data-tone={faultTone}>{detail}</b> : detail}</span>
      </JobCard>
      {wait !== undefined && <div className="item solid queue-wait" style={{ width: `${100 * wait}%` }} />}
      {bound && <div className="queue-caption">{bound}</div>}
      {lock && (
        <div className="queue-caption">
          <svg viewBox="0 0 16 16" role="img" aria-label="Lock">
            <path d={`M2 7h9v7H2z${lock.isHeld ? 'M4 7V4.5a2.5 2.5 0 0 1 5 0V7' : 'M9 7V4a2.5 2.5 0 0 1 5 0v1'}`} />
          </svg>
          {lock.text}
        </div>
      )}
    </li>
  );
}
