import { useId, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { Button } from '../controls/index.ts';
import { Icon } from '../controls/Icon.tsx';
import './options.css';

/** A button, and a panel that opens at the foot of the card so that it never covers the drawing. */
export function useOptionsPanel(content: ReactNode): { readonly button: ReactNode; readonly panel: ReactNode } {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const panel = useRef<HTMLDivElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    if (!isOpen || !panel.current) return;
    panel.current.style.setProperty('--panel-height', `${panel.current.offsetHeight}px`);
    panel.current.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  function closeOnEscape({ key }: KeyboardEvent): void {
    if (key !== 'Escape') return;
    setOpen(false);
    button.current?.focus();
  }
  return {
    button: content && (
      <Button
        ref={button}
        data-options
        data-early-press
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen(!isOpen)}
        onKeyDown={closeOnEscape}
      >
        <Icon name="options" />
        Options
      </Button>
    ),
    panel: content && (
      // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the controls inside
      <div ref={panel} id={id} className="card-options" hidden={!isOpen} onKeyDown={closeOnEscape}>
        {content}
      </div>
    ),
  };
}
