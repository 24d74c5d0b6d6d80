import { useId, type KeyboardEvent, type ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import { Button, Menu, TextField } from '#ui/controls/index.ts';
import { LIMITS } from '#engine/runtime/index.ts';
import { ifValid, withFileChange, withNewFile, type SpecProps } from '#workbench/program/edit-spec.ts';
import { SpanField } from '#workbench/program/SpanField.tsx';

interface ProcessTabsProps extends SpecProps {
  readonly selected: number;
  readonly onSelect: (index: number) => void;
  readonly onRemove: (name: string) => void;
  readonly children: ReactNode;
}

export function ProcessTabs({ spec, selected, onChange, onSelect, onRemove, children }: ProcessTabsProps): ReactNode {
  const id = useId();
  const { files } = spec;
  const file = files[selected]!;

  function move(event: KeyboardEvent): void {
    const target = { ArrowLeft: selected - 1, ArrowRight: selected + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    const index = (target + files.length) % files.length;
    onSelect(index);
    document.getElementById(id + index)?.focus();
  }
  function add(): void {
    onChange(withNewFile(spec));
    onSelect(files.length);
  }

  return (
    <>
      <div className="lab-tabs">
        <div role="tablist" aria-label="Processes">
          {files.map(({ name, startAt = 0 }, index) => (
            <Button
              key={name}
              id={id + index}
              role="tab"
              data-early-press
              aria-selected={index === selected}
              aria-controls={id}
              tabIndex={index === selected ? 0 : -1}
              onClick={() => onSelect(index)}
              onKeyDown={move}
            >
              {name} {startAt > 0 && <span>+{formatDuration(startAt)}</span>}
            </Button>
          ))}
        </div>
        <Button
          data-quiet
          aria-label="Add a process"
          title="Add a process"
          disabled={files.length >= LIMITS.files}
          onClick={add}
        >
          +
        </Button>
        <Menu label="Process">
          <TextField
            label="File name"
            inputMode="text"
            autoCapitalize="off"
            spellCheck={false}
            value={file.name}
            read={(name) => ifValid(withFileChange(spec, file.name, { name: name.trim() }))}
            problem={`Enter a unique name of up to ${LIMITS.nameLength} characters.`}
            onChange={onChange}
          />
          <SpanField
            label="Starts after"
            value={file.startAt ?? 0}
            onChange={(startAt) => onChange(withFileChange(spec, file.name, { startAt }))}
          />
          <Button disabled={files.length === 1} onClick={() => onRemove(file.name)}>
            Remove this process
          </Button>
        </Menu>
      </div>
      <div id={id} role="tabpanel" aria-labelledby={id + selected}>
        {children}
      </div>
    </>
  );
}
