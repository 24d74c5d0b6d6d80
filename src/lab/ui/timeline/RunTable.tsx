import type { ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import type { JobRecord } from '../../record/run-record.ts';
import { describeFault, jobLabel, LOOKS } from './format.ts';
import { isFinished, type Run } from './layout.ts';
import { usePaging } from './use-paging.tsx';

interface RunTableProps {
  readonly run: Run;
  readonly jobs: readonly JobRecord[];
  readonly selected: JobRecord | undefined;
  readonly onSelect: (job: JobRecord) => void;
}

/** The timeline's data as tables. */
export function RunTable({ run: { spec, result }, jobs, selected, onSelect }: RunTableProps): ReactNode {
  const rows = usePaging(
    jobs.flatMap((job) => job.spans.map((span) => ({ job, span }))),
    15,
    'rows',
  );
  const events = [
    ...spec.faults
      .filter(({ kind, at }) => kind !== 'start' && at <= result.endedAt)
      .map((fault) => ({ name: fault.process, at: fault.at, text: describeFault(fault) })),
    ...result.processes.flatMap(({ name, startedAt, endedAt }) => [
      { name, at: startedAt, text: 'started' },
      ...(endedAt === undefined ? [] : [{ name, at: endedAt, text: 'exited' }]),
    ]),
  ]
    .map((event, key) => ({ ...event, key }))
    .toSorted((a, b) => a.at - b.at);
  return (
    <>
      {jobs.length > 0 && (
        <Table caption="Jobs" columns={['Job', 'State', 'From', 'To', 'Held by', 'Queue']}>
          {rows.items.map(({ job, span }) => (
            <tr key={span.order}>
              <th scope="row">
                <button type="button" aria-pressed={job === selected} onClick={() => onSelect(job)}>
                  {jobLabel(job)}
                </button>
              </th>
              <td data-tone={LOOKS[span.state].tone}>
                {LOOKS[span.state].label}
                {span.outcome && span.outcome !== 'completed' && `, then ${span.outcome}`}
              </td>
              <td>{formatDuration(span.from)}</td>
              <td>{!isFinished(span) && (span.to === undefined ? 'the end' : formatDuration(span.to))}</td>
              <td>{span.state === 'active' && span.process}</td>
              <td>{job.queue}</td>
            </tr>
          ))}
        </Table>
      )}
      {rows.controls}
      <Table caption="Processes" columns={['Process', 'Event', 'At']}>
        {events.map(({ key, name, at, text }) => (
          <tr key={key}>
            <th scope="row">{name}</th>
            <td>{text}</td>
            <td>{formatDuration(at)}</td>
          </tr>
        ))}
      </Table>
    </>
  );
}

function Table({
  caption,
  columns,
  children,
}: {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly children: ReactNode;
}): ReactNode {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls on narrow screens
    <div className="run-table" role="group" aria-label={caption} tabIndex={0}>
      <table aria-label={caption}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
