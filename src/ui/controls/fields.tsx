import { useId, useRef, useState, type ComponentProps, type CSSProperties, type ReactNode } from 'react';
import type { LabelledProps } from './buttons.tsx';
import './controls.css';
import { useEnabled } from './lock.ts';
import { useRangeEvents } from './use-range-events.ts';

/** Labels any native control. */
export function Field({ label, children }: LabelledProps): ReactNode {
  return (
    <label className="control-field">
      <span className="control-label">{label}</span>
      {children}
    </label>
  );
}

interface SelectProps<T extends string> {
  readonly label: string;
  readonly options: readonly T[];
  /** Defaults to the options themselves. */
  readonly labels?: Readonly<Record<T, string>>;
  readonly value: T;
  readonly onChange: (value: T) => void;
}

export function Select<T extends string>({ label, options, labels, value, onChange }: SelectProps<T>): ReactNode {
  const isEnabled = useEnabled();
  return (
    <Field label={label}>
      <select
        data-early-press
        value={value}
        disabled={!isEnabled}
        onChange={(event) => onChange(event.currentTarget.value as T)}
      >
        {options.map((option) => (
          <option key={option} value={option}>
            {labels?.[option] ?? option}
          </option>
        ))}
      </select>
    </Field>
  );
}

interface SliderProps {
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly step?: number;
  readonly value: number;
  /** The value as screen readers should announce it. */
  readonly text?: string;
  readonly onChange: (value: number) => void;
}

export function Slider({ label, text, onChange, ...rest }: SliderProps): ReactNode {
  const events = useRangeEvents(onChange);
  const isEnabled = useEnabled();
  return (
    <Field label={label}>
      <input type="range" data-early-press {...rest} aria-valuetext={text} disabled={!isEnabled} {...events} />
    </Field>
  );
}

const scrollIntoView = (element: Element | null): void => void element?.scrollIntoView({ block: 'nearest' });

interface TextFieldProps<T> extends Omit<ComponentProps<'input'>, 'value' | 'onChange'> {
  readonly label: string;
  readonly value: string | number;
  /** Parses the text; undefined if it is invalid. */
  readonly read: (text: string) => T | undefined;
  /** The validation message. */
  readonly problem?: string;
  readonly onChange: (value: T) => void;
  /** Undoes the changes of this edit. Defaults to applying the earlier value again. */
  readonly onRevert?: (() => void) | undefined;
}

/**
 * Applies each valid value as it is typed. Invalid text shows `problem` and restores the value from before the edit,
 * so that `45 d` does not leave its valid prefix `45` behind. It stays in the field until it is corrected, or until the
 * value is changed from elsewhere.
 */
export function TextField<T>({
  label,
  value,
  read,
  problem,
  onChange,
  onRevert,
  ...rest
}: TextFieldProps<T>): ReactNode {
  const isEnabled = useEnabled();
  const [draft, setDraft] = useState<string>();
  /** The text from before the edit, once a typed value has replaced it. */
  const replaced = useRef<string>(undefined);
  /** The value that was in force when the reader left invalid text behind. */
  const [abandonedAt, setAbandonedAt] = useState<string | number>();
  if (abandonedAt !== undefined && abandonedAt !== value) {
    setAbandonedAt(undefined);
    setDraft(undefined);
  }
  const problemId = useId();
  const isBad = draft !== undefined && read(draft) === undefined;

  function change(text: string): void {
    setDraft(text);
    setAbandonedAt(undefined);
    const wanted = read(text);
    if (wanted === undefined) return restore();
    replaced.current ??= String(value);
    onChange(wanted);
  }
  function restore(): void {
    if (replaced.current === undefined) return;
    if (onRevert) return onRevert();
    const earlier = read(replaced.current);
    if (earlier !== undefined) onChange(earlier);
  }
  function finish(): void {
    replaced.current = undefined;
    if (isBad && draft !== '') setAbandonedAt(value);
    else setDraft(undefined);
  }

  return (
    <Field label={label}>
      <input
        type="text"
        inputMode="numeric"
        data-early-press
        {...rest}
        value={draft ?? value}
        aria-invalid={isBad}
        aria-describedby={isBad ? problemId : undefined}
        disabled={!isEnabled}
        onChange={(event) => change(event.currentTarget.value)}
        onBlur={finish}
      />
      {isBad && (
        <span ref={scrollIntoView} id={problemId} className="control-problem">
          {problem}
        </span>
      )}
    </Field>
  );
}

interface NumberFieldProps {
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

/** An integer from `min` to `max`. */
export function NumberField({ min, max, ...rest }: NumberFieldProps): ReactNode {
  return (
    <TextField
      type="number"
      style={{ '--digits': String(max).length } as CSSProperties}
      min={min}
      max={max}
      read={(text) => wholeNumber(text, min, max)}
      problem={`Enter a whole number from ${min} to ${max}.`}
      {...rest}
    />
  );
}

function wholeNumber(text: string, min: number, max: number): number | undefined {
  const value = Number(text);
  return text !== '' && Number.isInteger(value) && value >= min && value <= max ? value : undefined;
}
