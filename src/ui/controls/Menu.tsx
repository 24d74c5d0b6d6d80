import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { Button } from './buttons.tsx';

interface MenuProps {
  readonly label: string;
  readonly onOpen?: () => void;
  readonly children: ReactNode;
}

/** A button that opens a panel under the nearest positioned ancestor. Escape, or moving elsewhere, closes it. */
export function Menu({ label, onOpen, children }: MenuProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const panelId = useId();

  useEffect(() => {
    if (!isOpen) return;
    const listeners = new AbortController();
    const { signal } = listeners;
    const closeIfOutside = ({ target }: Event): void => {
      if (!button.current?.parentElement?.contains(target as Node)) setOpen(false);
    };
    const closeOnEscape = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape') return;
      setOpen(false);
      button.current?.focus();
    };
    document.addEventListener('pointerdown', closeIfOutside, { signal });
    document.addEventListener('focusin', closeIfOutside, { signal });
    document.addEventListener('keydown', closeOnEscape, { signal });
    return () => listeners.abort();
  }, [isOpen]);

  return (
    <div>
      <Button
        ref={button}
        data-quiet
        data-early-press
        aria-expanded={isOpen}
        aria-controls={panelId}
        onClick={() => {
          if (!isOpen) onOpen?.();
          setOpen(!isOpen);
        }}
      >
        {label}
      </Button>
      <div id={panelId} className="menu-panel" hidden={!isOpen}>
        {children}
      </div>
    </div>
  );
}
