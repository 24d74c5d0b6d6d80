import { useCallback, useEffect, useRef, useState, type RefObject } from 'react';
import type { Action } from '#engine/replay/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import type { RemoteSimulation } from './remote.ts';
import type ScriptStepper from './ScriptStepper.tsx';
import type { CliSession } from '#workbench/prompt/session.ts';
import type { ScriptView } from '#workbench/prompt/traced-script.ts';

/** The script that the reader is stepping through. */
interface Selection {
  /** The component, which is loaded on demand. */
  readonly Stepper: typeof ScriptStepper;
  /** The command that ran the script. */
  readonly action: Action;
  /** The command's index in the log. */
  readonly at: number;
  /** The requested step of the trace. */
  readonly position: number;
}

interface StepperState {
  /** Undefined while the stepper is closed or its first view is loading. */
  readonly script: (Selection & { readonly view: ScriptView }) | undefined;
  /** Opens the script that was run by the command at this index in the log. */
  readonly open: (at: number) => void;
  readonly goTo: (position: number) => void;
  readonly close: () => void;
}

/** @param root the element that reports a failure to load the stepper */
export function useScriptStepper(
  session: CliSession,
  simulation: RemoteSimulation,
  root: RefObject<HTMLElement | null>,
): StepperState {
  const log = session.log();
  const [opened, setOpened] = useState<Selection>();
  // The stepper closes when its command leaves the log, for example after Back.
  const selection = opened && log[opened.at] === opened.action ? opened : undefined;
  const view = useScriptView(simulation, log, selection);
  const open = useCallback(
    (at: number) => {
      const action = session.log()[at];
      if (!action) return;
      void fetchCode(
        root.current,
        () => import('./ScriptStepper.tsx'),
        ({ default: Stepper }) => setOpened({ Stepper, action, at, position: 0 }),
      );
    },
    [session, root],
  );
  return {
    script: selection && view && { ...selection, view },
    open,
    goTo: (position) => setOpened(selection && { ...selection, position }),
    close: () => setOpened(undefined),
  };
}

/** Requests the selected step from the worker, and returns the previous step until it arrives. */
function useScriptView(
  simulation: RemoteSimulation,
  log: readonly Action[],
  selection: Selection | undefined,
): ScriptView | undefined {
  const [loaded, setLoaded] = useState<{ readonly action: Action; readonly view: ScriptView }>();
  const isPending = useRef(false);
  const isSameScript = loaded?.action === selection?.action;
  const isCurrent = isSameScript && loaded?.view.position === selection?.position;
  useEffect(() => {
    // Send one request at a time, because dragging the slider selects more steps than can be drawn.
    if (!selection || isCurrent || isPending.current) return;
    const { action, at, position } = selection;
    isPending.current = true;
    const finish = (): void => {
      isPending.current = false;
    };
    simulation.scriptView(log, at, position).then(
      (view) => {
        finish();
        setLoaded({ action, view });
      },
      // If the request is stopped, the previous step stays visible.
      finish,
    );
  });
  return isSameScript ? loaded?.view : undefined;
}
