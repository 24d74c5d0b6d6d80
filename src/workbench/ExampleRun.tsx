import { useEffect, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { DEFAULT_SETTINGS, type ProgramFile } from '#engine/runtime/index.ts';
import { Console } from './Console.tsx';
import { loadLabStyles } from './load-styles.ts';
import { RunView } from './timeline/RunView.tsx';
import { RUN_PROGRAM, useRun, type Run } from './sandbox/use-run.ts';

interface ExampleRunProps {
  readonly file: ProgramFile;
  /** The lesson's own button and live region. They are reused so that the focus stays where it is. */
  readonly button: HTMLButtonElement;
  readonly status: Element;
}

const STATUS: Readonly<Record<Run['state'], string>> = {
  idle: 'Stopped.',
  running: 'Running…',
  done: 'Finished on the simulator.',
  error: 'The run failed.',
};

/** Runs a lesson's example and shows its output and timeline in `container`. */
export async function mountExampleRun(container: Element, props: ExampleRunProps): Promise<void> {
  await loadLabStyles();
  props.button.replaceChildren();
  props.status.replaceChildren();
  createRoot(container).render(<ExampleRun {...props} />);
}

function ExampleRun({ file, button, status }: ExampleRunProps): ReactNode {
  const { state, input: spec, lines, errors, result, start, stop } = useRun(RUN_PROGRAM);
  const isRunning = state === 'running';

  useEffect(() => void start({ ...DEFAULT_SETTINGS, files: [file] }), [file, start]);
  useEffect(() => {
    const toggle = (): void => void (isRunning ? stop() : spec && start(spec));
    button.addEventListener('click', toggle);
    return () => button.removeEventListener('click', toggle);
  }, [button, isRunning, spec, start, stop]);

  return (
    <div className="example-run not-content" data-lab-state={state}>
      {createPortal(isRunning ? 'Stop' : 'Run this', button)}
      {createPortal(spec && STATUS[state], status)}
      <Console lines={lines} errors={errors} />
      {spec && result && <RunView spec={spec} result={result} isExample />}
    </div>
  );
}
