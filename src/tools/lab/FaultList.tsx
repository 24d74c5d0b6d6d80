import { useRef, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { LIMITS } from '#engine/runtime/index.ts';
import type { SpecProps } from '#workbench/program/edit-spec.ts';
import { FaultFields } from '#workbench/program/FaultFields.tsx';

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
      {faults.map((fault, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- every part of a fault can be edited
        <div key={index} className="lab-row" role="group" aria-label={`Fault ${index + 1}`}>
          <FaultFields
            spec={spec}
            fault={fault}
            onChange={(next) => onChange({ ...spec, faults: faults.with(index, next) })}
          >
            <Button data-quiet aria-label={`Remove fault ${index + 1}`} onClick={() => remove(index)}>
              Remove
            </Button>
          </FaultFields>
        </div>
      ))}
    </div>
  );
}
