import type { ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import type { CheckRun } from './Verdict.tsx';

interface CheckBarProps {
  readonly run: CheckRun;
  readonly hasPassed: boolean;
  readonly disabled: boolean;
  readonly onCheck: (which: 'step' | 'all') => void;
}

/** The buttons that start and stop a check. */
export function CheckBar({ run, hasPassed, disabled, onCheck }: CheckBarProps): ReactNode {
  const shared = { disabled, onFocus: run.prepare, onPointerEnter: run.prepare };
  return (
    <div className="build-actions build-check-bar">
      <Button
        data-early-press
        main={!hasPassed}
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onClick={() => onCheck('step')}
        {...shared}
      >
        Check
      </Button>
      <Button data-early-press onClick={() => onCheck('all')} {...shared}>
        Check all steps
      </Button>
      <Button disabled={run.state !== 'running'} onClick={run.stop}>
        Stop
      </Button>
      <span className="build-context">
        Press <kbd>Ctrl+Enter</kbd> to check
      </span>
    </div>
  );
}
