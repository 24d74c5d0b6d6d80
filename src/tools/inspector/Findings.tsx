// Findings have no unique id, and are replaced together rather than reordered.
// oxlint-disable react/no-array-index-key
import { Fragment, type ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { Prose } from '#ui/Prose.tsx';
import type { Diagnosis, InspectionResult } from '#engine/diagnosis/index.ts';
import { QueueDrawing } from './drawing/QueueDrawing.tsx';
import { Vitals } from './Vitals.tsx';

const SEVERITIES = {
  problem: 'Problem',
  warning: 'Warning',
  note: 'Note',
  inconclusive: 'Inconclusive',
  healthy: 'Healthy',
} as const;

export function Severity({ level }: { readonly level: Diagnosis['severity'] }): ReactNode {
  return (
    <b className="inspector-severity" data-severity={level}>
      {SEVERITIES[level]}
    </b>
  );
}

/** Explains the headline in full, then lists the other findings. */
export function Findings({ result: { subjects, error } }: { readonly result: InspectionResult }): ReactNode {
  return subjects.map(({ diagnoses, vitals, snapshot, queue, system }, index) => {
    const lead = index === 0 && !error ? diagnoses[0] : undefined;
    const others = diagnoses.slice(lead ? 1 : 0);
    const drawing = snapshot && <QueueDrawing snapshot={snapshot} diagnoses={diagnoses} />;
    const owner = subjects.length > 1 && (queue ? <code>{`${queue.prefix}:${queue.name}`}</code> : system);
    const signs = vitals && <Vitals vitals={vitals} owner={queue && owner} />;
    return (
      <Fragment key={index}>
        {lead && signs}
        {lead && <LeadFinding {...lead} />}
        {lead && drawing}
        {others.length > 0 && (
          <section>
            <h3>Other findings{owner && <> for {owner}</>}</h3>
            <ul className="inspector-findings">
              {others.map((diagnosis, at) => (
                <OtherFinding key={at} {...diagnosis} />
              ))}
            </ul>
          </section>
        )}
        {!lead && snapshot && signs}
        {!lead && drawing}
      </Fragment>
    );
  });
}

function LeadFinding({ evidence, fix, lesson }: Diagnosis): ReactNode {
  const link = lesson && <a href={withBase(lesson)}>Read the explanation</a>;
  return (
    <div className="inspector-lead">
      {evidence.length > 0 && (
        <section>
          <h3>Evidence</h3>
          <ul className="inspector-list">
            {evidence.map((sentence) => (
              <li key={sentence}>
                <Prose text={sentence} />
              </li>
            ))}
          </ul>
        </section>
      )}
      {fix ? (
        <section>
          <h3>What to do</h3>
          <p>
            <Prose text={fix} />
          </p>
          <p>{link}</p>
        </section>
      ) : (
        link && <p>{link}</p>
      )}
    </div>
  );
}

function OtherFinding({ severity, title, caveat = '', evidence, fix = '', lesson }: Diagnosis): ReactNode {
  return (
    <li data-severity={severity}>
      <h4>
        <Severity level={severity} /> <Prose text={title} />
      </h4>
      <p>
        <Prose text={[caveat, ...evidence, fix].join(' ')} />{' '}
        {lesson && <a href={withBase(lesson)}>Read the explanation</a>}
      </p>
    </li>
  );
}
