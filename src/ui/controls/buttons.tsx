import { use, useId, type ComponentProps, type ReactNode } from 'react';
import { useHydrated } from '../use-page.ts';
import './controls.css';
import { useEarlyPress } from './early-press.ts';
import { Icon } from './Icon.tsx';
import { LockContext } from './lock.ts';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'className'> {
  /** Marks a figure’s primary action. */
  readonly main?: boolean;
  /** Keeps it available while its figure is locked, when a press completes this round and starts the next. Defaults to `main`. */
  readonly isQueued?: boolean;
}

/** `disabled` sets `aria-disabled`, so a button that runs out of work keeps the focus. */
export function Button({ onClick, disabled = false, main = false, isQueued = main, ...rest }: ButtonProps): ReactNode {
  const isHydrated = useHydrated();
  const isUnavailable = (use(LockContext) && !isQueued) || disabled;
  return (
    <button
      type="button"
      className="control"
      data-main={main || undefined}
      data-early-press={useEarlyPress()}
      onClick={isUnavailable ? undefined : onClick}
      disabled={!isHydrated}
      aria-disabled={isUnavailable || undefined}
      {...rest}
    />
  );
}

interface IconButtonProps extends Omit<ButtonProps, 'children'> {
  readonly icon: ComponentProps<typeof Icon>['name'];
  readonly label: string;
}

export function IconButton({ icon, label, ...rest }: IconButtonProps): ReactNode {
  return (
    <Button data-icon aria-label={label} title={label} {...rest}>
      <Icon name={icon} />
    </Button>
  );
}

interface ToggleProps {
  readonly children: ReactNode;
  readonly pressed: boolean;
  readonly onChange: (pressed: boolean) => void;
}

/** A button that is on or off. */
export function Toggle({ children, pressed, onChange }: ToggleProps): ReactNode {
  return (
    <Button aria-pressed={pressed} onClick={() => onChange(!pressed)}>
      {children}
    </Button>
  );
}

export interface LabelledProps {
  readonly label: ReactNode;
  readonly children: ReactNode;
}

/** Buttons under one label. */
export function ButtonGroup({ label, children }: LabelledProps): ReactNode {
  const labelId = useId();
  return (
    <div className="control-choice" role="group" aria-labelledby={labelId}>
      <span id={labelId} className="control-label">
        {label}
      </span>
      <div className="control-buttons">{children}</div>
    </div>
  );
}

interface ChoiceProps<T extends string> {
  readonly label: string;
  readonly options: Readonly<Record<T, string>>;
  readonly value: T | undefined;
  readonly onChange: (value: T) => void;
}

/** A segmented control: a few options, at most one of them pressed. */
export function Choice<T extends string>({ label, options, value, onChange }: ChoiceProps<T>): ReactNode {
  return (
    <ButtonGroup label={label}>
      {Object.entries<string>(options).map(([option, text]) => (
        <Button key={option} aria-pressed={option === value} onClick={() => option !== value && onChange(option as T)}>
          {text}
        </Button>
      ))}
    </ButtonGroup>
  );
}

interface SwitchProps {
  readonly children: ReactNode;
  readonly checked: boolean;
  readonly main?: boolean;
  readonly onChange: (checked: boolean) => void;
}

export function Switch({ children, checked, main = false, onChange }: SwitchProps): ReactNode {
  return (
    <Button role="switch" main={main} aria-checked={checked} onClick={() => onChange(!checked)}>
      <span className="switch-track" />
      {children}
    </Button>
  );
}
