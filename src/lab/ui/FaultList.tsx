import { useRef, type ReactNode } from 'react';
import { Button, Select } from '#ui/controls/index.ts';
import { LIMITS } from '../runtime/limits.ts';
import type { Fault } from '../runtime/run-spec.ts';
import type { SpecProps } from '../share/edit-spec.ts';
import { SpanField } from './SpanField.tsx';

const LABELS: Record<Fault['kind'], string> = {
  kill: 'Kill',
  sigterm: 'SIGTERM',
  freeze: 'Freeze',
  disconnect: 'Disconnect',
  skew: 'Skew clock',
  start: 'Start',
};
const KINDS = Object.keys(LABELS) as Fault['kind'][];

export function FaultList({ spec, onChange }: SpecProps): ReactNode {
  const { faults } = spec;
  const names = spec.files.map(({ name }) => name);
  const addButton = useRef<HTMLButtonElement>(null);

  function add(): void {
    onChange({
      ...spec,
      faults: [...faults, { kind: 'kill', process: names.at(-1)!, at: Math.round(spec.duration / 4) }],
    });
  }
  function remove(index: number): void {
    onChange({ ...spec, faults: faults.toSpliced(index, 1) });
    addButton.current?.focus();
  }

  return (
    <div className="lab-faults" role="group" aria-label="Faults">
      <div className="lab-row">
        <p>
          <b>Faults</b> Kill, freeze or disconnect a process.
        </p>
        <Button ref={addButton} disabled={faults.length >= LIMITS.faults} onClick={add}>
          New fault
        </Button>
      </div>
      {faults.map((fault, index) => {
        const change = (next: Fault): void => onChange({ ...spec, faults: faults.with(index, next) });
        return (
          // oxlint-disable-next-line react/no-array-index-key -- every part of a fault can be edited
          <div key={index} className="lab-row" role="group" aria-label={`Fault ${index + 1}`}>
            <Select
              label="Action"
              options={KINDS}
              labels={LABELS}
              value={fault.kind}
              onChange={(kind) => change(withKind(fault, kind))}
            />
            <Select
              label="Process"
              options={names}
              value={fault.process}
              onChange={(process) => change({ ...fault, process })}
            />
            <SpanField label="At" value={fault.at} onChange={(at) => change({ ...fault, at })} />
            {'ms' in fault && (
              <SpanField
                label={fault.kind === 'skew' ? 'By' : 'For'}
                min={fault.kind === 'skew' ? -LIMITS.duration : 1}
                value={fault.ms}
                onChange={(ms) => change({ ...fault, ms })}
              />
            )}
            <Button data-quiet aria-label={`Remove fault ${index + 1}`} onClick={() => remove(index)}>
              Remove
            </Button>
            {fault.at > spec.duration && <p className="control-problem">The run ends before this fault.</p>}
          </div>
        );
      })}
    </div>
  );
}

function withKind({ at, process }: Fault, kind: Fault['kind']): Fault {
  return kind === 'freeze' || kind === 'disconnect' || kind === 'skew'
    ? { at, process, kind, ms: 60_000 }
    : { at, process, kind };
}
