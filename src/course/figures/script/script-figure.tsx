import { loadScripts } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import type { CSSProperties, ReactNode } from 'react';
import { Button, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type FigureComponent, type PartProps } from '#ui/figure/index.ts';
import { code } from '#lib/words.ts';
import { Debugger } from './Debugger.tsx';
import { placeOf } from './place.ts';
import { positionAfter, sentBefore } from './run-script.ts';
import { scriptScenario, type ScriptActions, type ScriptState } from './scenario.ts';
import { loadLineRuns } from './script-files.ts';
import './script.css';
import { sourceLines } from './source-lines.ts';
import { openingStop } from './tour/build-tour.ts';
import { stageHeight } from './tour/layout.ts';
import { Tour } from './tour/Tour.tsx';
import { loadWalkthrough, type WalkthroughName } from './walkthroughs/index.ts';

const PROMPT = 'Press Next to follow the script.';

type Props = PartProps<ScriptState, ScriptActions>;

/** Loads a walkthrough and its scripts, and creates the figure. */
export async function scriptFigure(name: WalkthroughName): Promise<FigureComponent> {
  const walkthrough = await loadWalkthrough(name);
  const { title, file, fields } = walkthrough;
  const [scripts, runs] = await Promise.all([loadScripts(...walkthrough.scripts), loadLineRuns(file)]);
  const lines = sourceLines(toText(scripts[walkthrough.scripts[0]!]!.content), runs);
  const { wide, narrow } = stageHeight(walkthrough.tour);

  function Panel({ frame, act }: Props): ReactNode {
    const { run, stops, stop } = frame.state;
    return (
      <div className="script-panel" style={{ '--wide': `${wide}px`, '--narrow': `${narrow}px` } as CSSProperties}>
        {stop === undefined ? (
          <Debugger {...{ walkthrough, lines, frame, act }} />
        ) : (
          <Tour
            {...{ walkthrough, lines, stops }}
            current={stop}
            stop={stops[stop] ?? openingStop(run, frame.keys)}
            keys={frame.keys}
            onSelect={(index) => act('stop', index)}
          />
        )}
      </div>
    );
  }

  function Options({ frame, act }: Props): ReactNode {
    const { values, stop } = frame.state;
    return Object.entries(fields).map(([field, { label, min, max }]) => (
      <NumberField
        key={field}
        label={label}
        min={min}
        max={max}
        value={values[field] ?? 0}
        onChange={(value) => act(stop === undefined ? 'job' : 'rerun', ...Object.values({ ...values, [field]: value }))}
      />
    ));
  }

  return defineFigure(scriptScenario(name, walkthrough, scripts, lines), {
    title,
    description: `A guided tour of BullMQ’s ${code(file)}. Each stop shows one statement of the script and the keys that it uses. The script holds any job that is between two keys.`,
    prompt: PROMPT,
    followUp: ({ state: { stop, stops } }) => stop !== undefined && stop < stops.length - 1 && PROMPT,
    embed: `script/${name}`,
    scenery: walkthrough.tour.lanes.includes('delayed') ? 'timeline' : 'line',
    Panel,
    startAgain: ({ state }) => hasEnded(state) && (state.stop === undefined ? ['at', 0, 0, 0] : ['stop', 0]),
    Actions,
    Options,
  });
}

const hasEnded = ({ run, position, stops, stop }: ScriptState): boolean =>
  stop === undefined ? position === run.trace.steps.length : stop === stops.length - 1;

function Actions({ frame, act }: Props): ReactNode {
  const { run, position, stops, stop } = frame.state;
  const end = run.trace.steps.length;
  const isDebugging = stop === undefined;
  const goTo = (target: number): void => act('at', ...placeOf(frame.state, target));
  const latestStop = Math.max(
    stops.findLastIndex((passed) => passed.position <= position),
    0,
  );
  return (
    <>
      <Button
        main
        disabled={hasEnded(frame.state)}
        aria-label={isDebugging ? 'Next command' : 'Next stop'}
        onClick={() => (isDebugging ? goTo(positionAfter(run, sentBefore(run, position))) : act('stop', stop + 1))}
      >
        Next
      </Button>
      <Button disabled={position === end} onClick={() => (isDebugging ? goTo(end) : act('stop', stops.length - 1))}>
        Finish
      </Button>
      <Switch checked={isDebugging} onChange={(isOn) => (isOn ? goTo(position) : act('stop', latestStop))}>
        Debugger
      </Switch>
    </>
  );
}
