import { Button } from '#ui/controls/index.ts';
import { useEffect, useRef, useState, type ReactNode, type SubmitEvent } from 'react';
import type { Fault, RunSpec } from '#engine/runtime/index.ts';
import { FaultFields } from '../program/FaultFields.tsx';

interface FaultFormProps {
  readonly spec: RunSpec;
  /** The suggested process and time. */
  readonly process: string;
  readonly at: number;
  readonly onAdd: (fault: Fault) => void;
  readonly onClose: () => void;
}

export function FaultForm({ spec, process, at, onAdd, onClose }: FaultFormProps): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [fault, setFault] = useState<Fault>({ kind: 'kill', process, at });
  useEffect(() => dialog.current!.showModal(), []);

  function add(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (event.currentTarget.querySelector('[aria-invalid="true"]')) return;
    dialog.current!.close();
    onAdd(fault);
  }

  return (
    <dialog ref={dialog} className="run-fault-form" aria-label="Add a fault" onClose={onClose}>
      <form onSubmit={add}>
        <b>Add a fault</b>
        <FaultFields spec={spec} fault={fault} onChange={setFault} />
        {/* A field that loses focus goes back to its last valid value, which would then be added unnoticed. */}
        <div className="run-toolbar">
          <Button main type="submit" onMouseDown={(event) => event.preventDefault()}>
            Add fault
          </Button>
          <Button onMouseDown={(event) => event.preventDefault()} onClick={() => dialog.current!.close()}>
            Cancel
          </Button>
        </div>
      </form>
    </dialog>
  );
}
