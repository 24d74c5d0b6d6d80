import type { ReactNode } from 'react';
import { MINUTE } from '#lib/time.ts';
import { Select } from '#ui/controls/index.ts';
import { LIMITS, type Fault, type RunSpec } from '#engine/runtime/index.ts';
import { SpanField } from './SpanField.tsx';

const LABELS: Readonly<Record<Fault['kind'], string>> = {
  kill: 'Kill',
  sigterm: 'SIGTERM',
  freeze: 'Freeze',
  disconnect: 'Disconnect',
  skew: 'Skew clock',
  start: 'Start',
};
const KINDS = Object.keys(LABELS) as Fault['kind'][];

interface FaultFieldsProps {
  readonly spec: RunSpec;
  readonly fault: Fault;
  readonly onChange: (fault: Fault) => void;
  /** Controls that go after the fields and before any warning. */
  readonly children?: ReactNode;
}

/** The fields of one fault, for both the list under the editor and the timeline's dialog. */
export function FaultFields({ spec, fault, onChange, children }: FaultFieldsProps): ReactNode {
  return (
    <>
      <Select
        label="Action"
        options={KINDS}
        labels={LABELS}
        value={fault.kind}
        onChange={(kind) => onChange(withKind(fault, kind))}
      />
      <Select
        label="Process"
        options={spec.files.map(({ name }) => name)}
        value={fault.process}
        onChange={(process) => onChange({ ...fault, process })}
      />
      <SpanField label="At" value={fault.at} onChange={(at) => onChange({ ...fault, at })} />
      {'ms' in fault && (
        <SpanField
          label={fault.kind === 'skew' ? 'Ahead by' : 'For'}
          min={fault.kind === 'skew' ? -LIMITS.duration : 1}
          value={fault.ms}
          onChange={(ms) => onChange({ ...fault, ms })}
        />
      )}
      {children}
      {fault.at > spec.duration && <p className="control-problem">The run ends before this fault.</p>}
    </>
  );
}

function withKind({ at, process }: Fault, kind: Fault['kind']): Fault {
  return kind === 'freeze' || kind === 'disconnect' || kind === 'skew'
    ? { at, process, kind, ms: MINUTE }
    : { at, process, kind };
}
