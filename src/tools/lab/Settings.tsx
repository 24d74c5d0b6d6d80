import { useId, useState, type ReactNode } from 'react';
import { Menu, NumberField, TextField } from '#ui/controls/index.ts';
import { ifValid, type SpecProps } from '#workbench/program/edit-spec.ts';

export function Settings({ spec, onChange }: SpecProps): ReactNode {
  const listId = useId();
  const [zones, setZones] = useState<readonly string[]>([]);
  return (
    <Menu label="Settings">
      <TextField
        label="Start time (UTC)"
        type="datetime-local"
        step={1}
        value={new Date(spec.startTime).toISOString().slice(0, 19)}
        read={(text) => ifValid({ ...spec, startTime: Date.parse(`${text}Z`) })}
        problem="Enter a complete date and time from 1970 to 2199."
        onChange={onChange}
      />
      <TextField
        label="Time zone"
        inputMode="text"
        list={listId}
        value={spec.timeZone}
        read={(text) => ifValid({ ...spec, timeZone: text.trim() })}
        problem="Enter a time zone such as Europe/London."
        onFocus={() => setZones(Intl.supportedValuesOf('timeZone'))}
        onChange={onChange}
      />
      <datalist id={listId}>
        {zones.map((zone) => (
          <option key={zone}>{zone}</option>
        ))}
      </datalist>
      <NumberField
        label="Random seed"
        min={0}
        max={2 ** 32 - 1}
        value={spec.seed}
        onChange={(seed) => onChange({ ...spec, seed })}
      />
    </Menu>
  );
}
