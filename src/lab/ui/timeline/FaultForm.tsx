import { Button, Field, Select } from '#ui/controls/index.ts';
import { useEffect, useRef, useState, type ReactNode, type SubmitEvent } from 'react';
import { LIMITS } from '../../runtime/limits.ts';
import type { Fault } from '../../runtime/run-spec.ts';

const KINDS: Readonly<Record<Fault['kind'], string>> = {
  kill: 'Kill',
  sigterm: 'Send SIGTERM',
  freeze: 'Freeze',
  disconnect: 'Disconnect',
  skew: 'Skew the clock',
  start: 'Start',
};
const MAX_SECONDS = LIMITS.duration / 1000;

interface FaultFormProps {
  readonly process: string;
  /** The suggested time and the run's duration, in ms. */
  readonly at: number;
  readonly duration: number;
  readonly onAdd: (fault: Fault) => void;
  readonly onClose: () => void;
}

export function FaultForm({ process, at, duration, onAdd, onClose }: FaultFormProps): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [kind, setKind] = useState<Fault['kind']>('kill');
  const hasLength = kind === 'freeze' || kind === 'disconnect' || kind === 'skew';
  useEffect(() => dialog.current!.showModal(), []);

  function add(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const ms = (name: string): number => Math.round(Number(fields.get(name)) * 1000);
    dialog.current!.close();
    onAdd({ process, at: ms('at'), ...(hasLength ? { kind, ms: ms('length') } : { kind }) });
  }

  return (
    <dialog ref={dialog} className="run-fault-form" aria-label={`Add a fault to ${process}`} onClose={onClose}>
      <form onSubmit={add}>
        <b>Add a fault to {process}</b>
        <Select
          label="Fault"
          options={Object.keys(KINDS) as Fault['kind'][]}
          labels={KINDS}
          value={kind}
          onChange={setKind}
        />
        <Field label="At (seconds)">
          <input name="at" type="number" required min={0} max={duration / 1000} step="any" defaultValue={at / 1000} />
        </Field>
        {hasLength && (
          <Field label={kind === 'skew' ? 'Ahead by (seconds)' : 'For (seconds)'}>
            <input
              name="length"
              type="number"
              required
              min={kind === 'skew' ? -MAX_SECONDS : 0.001}
              max={MAX_SECONDS}
              step="any"
              defaultValue={60}
            />
          </Field>
        )}
        <div className="run-toolbar">
          <Button main type="submit">
            Add fault
          </Button>
          <Button onClick={() => dialog.current!.close()}>Cancel</Button>
        </div>
      </form>
    </dialog>
  );
}
