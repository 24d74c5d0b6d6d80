import { Fragment, type ReactNode } from 'react';
import { isAlarm, memoryUse, type Diagnosis, type Snapshot } from '#engine/diagnosis/index.ts';
import { JobCards } from './JobCards.tsx';
import './queue-drawing.css';
import { pictureQueue, type Column } from './queue-picture.ts';

interface QueueDrawingProps {
  readonly snapshot: Snapshot;
  readonly diagnoses: readonly Diagnosis[];
}

export function QueueDrawing({ snapshot, diagnoses }: QueueDrawingProps): ReactNode {
  // Keys that could not be read would look empty.
  if (diagnoses.some(({ id }) => id === 'unreadable' || id === 'wrong-type')) return null;
  const columns = pictureQueue(snapshot, diagnoses);
  return (
    <figure className="queue-drawing">
      <figcaption className="inspector-row">
        <h3>
          Jobs in <code>{snapshot.queue}</code>
        </h3>
        <span className="control-label">
          {columns[1]!.count > 0 && 'Bars show waiting time. '}
          {snapshot.now === undefined && 'Ages are measured from the latest event, because the server time is missing.'}
        </span>
      </figcaption>
      <div className="queue-flow">
        {columns.map((column, index) => (
          <Fragment key={column.title}>
            {index > 0 && <Connector barrier={column.barrier} />}
            <QueueColumn {...column} />
          </Fragment>
        ))}
      </div>
      <MemoryGauge snapshot={snapshot} diagnoses={diagnoses} />
    </figure>
  );
}

function Connector({ barrier }: Pick<Column, 'barrier'>): ReactNode {
  return barrier ? (
    <div className="queue-barrier" data-tone={barrier.tone}>
      <b>{barrier.text}</b>
    </div>
  ) : (
    <svg className="queue-arrow" viewBox="0 0 24 24" aria-hidden="true">
      <path d="M1 12h21M15 7l7 5-7 5" />
    </svg>
  );
}

function QueueColumn({ title, count, groups }: Column): ReactNode {
  return (
    <div className="queue-column">
      <h4>
        {title} <span>{count.toLocaleString('en')}</span>
      </h4>
      {groups.length === 0 && <p className="queue-empty">No jobs</p>}
      {groups.map((group) => (
        <div key={group.label} className="queue-group" data-tone={group.fault?.tone}>
          <p>
            <span>
              {group.label}
              {group.count !== count && ` (${group.count.toLocaleString('en')})`}
            </span>{' '}
            {group.fault && <b>{group.fault.text}</b>}
          </p>
          {group.cards.length > 0 && <JobCards {...group} />}
        </div>
      ))}
    </div>
  );
}

function MemoryGauge({ snapshot: { info }, diagnoses }: QueueDrawingProps): ReactNode {
  const use = info && memoryUse(info);
  if (!use) return null;
  const severity = diagnoses.find((diagnosis) => diagnosis.id === 'out-of-memory' && isAlarm(diagnosis))?.severity;
  const percent = Math.round(100 * use);
  return (
    <p
      className="queue-memory inspector-row"
      data-tone={severity === 'problem' ? 'lost' : severity ? 'warning' : 'muted'}
    >
      <b>Redis memory</b>{' '}
      <span className="queue-gauge">
        <span style={{ width: `${Math.min(percent, 100)}%` }} />
      </span>
      {percent}% of maxmemory
    </p>
  );
}
