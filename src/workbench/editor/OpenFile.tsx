import { useEffect, useEffectEvent, useRef, type ReactNode } from 'react';

interface OpenFileProps {
  readonly multiple?: boolean;
  readonly onOpen: (files: File[]) => void;
}

/** A file input that looks like a button. */
export function OpenFile({ multiple = false, onOpen }: OpenFileProps): ReactNode {
  const input = useRef<HTMLInputElement>(null);

  function openChosenFiles(): void {
    const field = input.current!;
    if (field.files?.length) onOpen([...field.files]);
    // Otherwise choosing the same file again would not count as a change.
    field.value = '';
  }
  // A file may have been chosen before hydration.
  const openEarlyChoice = useEffectEvent(openChosenFiles);
  useEffect(() => openEarlyChoice(), []);

  return (
    <label className="control lab-open">
      Open a file
      <input ref={input} type="file" multiple={multiple} onChange={openChosenFiles} />
    </label>
  );
}
