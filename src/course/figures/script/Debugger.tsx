import { useCallback, type ReactNode } from 'react';
import { placesOfKeys, placesOfLines } from '#workbench/prompt/places.ts';
import type { PartProps } from '#ui/figure/index.ts';
import { KeysPane } from './KeysPane.tsx';
import { placeOf } from './place.ts';
import { sentBefore } from './run-script.ts';
import type { ScriptActions, ScriptState } from './scenario.ts';
import type { SourceLine } from './source-lines.ts';
import { SourcePane } from './SourcePane.tsx';
import { watchedKeys, type Walkthrough } from './walkthrough.ts';

interface DebuggerProps extends Pick<PartProps<ScriptState, ScriptActions>, 'frame' | 'act'> {
  readonly walkthrough: Walkthrough;
  readonly lines: readonly SourceLine[];
}

/** The whole script beside its raw keys and local variables. */
export function Debugger({ walkthrough, lines, frame, act }: DebuggerProps): ReactNode {
  const { run, stops, position } = frame.state;
  const { steps, commands } = run.trace;
  // A stable callback lets unchanged rows skip rendering.
  const goTo = useCallback((target: number) => act('at', ...placeOf({ run, stops }, target)), [act, run, stops]);
  const justSent = commands.slice(steps[position - 1]?.sent ?? 0, sentBefore(run, position));
  return (
    <div className="script-panes">
      <SourcePane
        file={walkthrough.file}
        lines={lines}
        current={steps[position]?.line}
        last={steps.at(-1)?.line}
        places={placesOfLines(steps, position)}
        goTo={goTo}
      />
      <KeysPane
        watched={watchedKeys(walkthrough)}
        keys={frame.keys}
        locals={steps[position]?.locals ?? []}
        touched={justSent.flatMap(({ words }) => words)}
        places={placesOfKeys(run.trace, position)}
        goTo={goTo}
      />
    </div>
  );
}
