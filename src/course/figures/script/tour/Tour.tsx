import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Job, Label, Stage, useStage } from '#ui/drawing/index.ts';
import { labelJob } from '#ui/keys/cards.ts';
import { Prose } from '#ui/Prose.tsx';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import { keyOf, type Walkthrough } from '../walkthrough.ts';
import { BEFORE_START, type Stop } from './build-tour.ts';
import { CARD_DROP, KeyLane } from './KeyLane.tsx';
import { statementAt } from './statement.ts';
import './tour.css';
import { gutterOf, Trails } from './Trails.tsx';

/** In px. `character` allows for the space that wrapping wastes. */
const CODE = { row: 18, character: 9 } as const;
const HELD_HEIGHT = 34;
const LANE_GAP = 6;
const MAX_PITCH = 88;
const HELD_PITCH = 102;

/** The height of the code and the lanes, in px. The minimum leaves the debugger enough room. */
export function stageHeight({ tour }: Walkthrough): { readonly wide: number; readonly narrow: number } {
  const lanes = Math.max(tour.lanes.length, 2);
  return { wide: 140 + lanes * 62, narrow: 171 + lanes * 78 };
}

interface TourProps {
  readonly walkthrough: Walkthrough;
  readonly lines: readonly SourceLine[];
  readonly stops: readonly Stop[];
  /** The index of `stop`, which is not among `stops` before the script runs. */
  readonly current: number;
  readonly stop: Stop;
  readonly keys: KeyView;
  readonly onSelect: (stop: number) => void;
}

/** One stop at a time: the keys, what the script has done to them so far, and its current statement. */
export function Tour({ walkthrough, lines, stops, current, stop, keys, onSelect }: TourProps): ReactNode {
  const { lanes } = walkthrough.tour;
  const longest = Math.max(...stops.map(({ line }) => statementAt(lines, line).length));
  const { place } = lines[stop.line - 1]!;
  const checked = new Set(stops.slice(0, current + 1).map(({ foundNothingIn }) => foundNothingIn));
  return (
    <>
      <div className="tour-header">
        <div role="group" aria-label="Stops">
          {stops.map(({ title }, index) => (
            <Button
              key={title}
              aria-label={`Stop ${index + 1}: ${title}`}
              aria-current={index === current ? 'step' : undefined}
              onClick={() => index !== current && onSelect(index)}
            >
              {index + 1}
            </Button>
          ))}
        </div>
        <b>{stop.title}</b>
      </div>
      <Stage height={stageHeight(walkthrough)}>
        {({ width, height }) => {
          const codeHeight = CODE.row * (1 + Math.ceil((longest * CODE.character) / width));
          const pitch = Math.min((height - codeHeight - HELD_HEIGHT) / lanes.length, MAX_PITCH);
          const bottom = lanes.length * pitch;
          function yOf(key: string | undefined): number | undefined {
            if (key === undefined) return bottom + 14;
            const index = lanes.findIndex((lane) => keyOf(walkthrough, lane) === key);
            return index < 0 ? undefined : (index + 0.5) * pitch - LANE_GAP / 2 + CARD_DROP;
          }
          return (
            <>
              {lanes.map((lane, index) => (
                <KeyLane
                  key={lane}
                  {...{ walkthrough, lane, keys, stop }}
                  wasChecked={checked.has(keyOf(walkthrough, lane))}
                  y={index * pitch}
                  height={pitch - LANE_GAP}
                />
              ))}
              <Trails {...{ stops, current, yOf }} />
              <Held jobs={stop.moves.filter(({ to }) => to === undefined).map(({ job }) => job)} y={bottom + 1} />
              <div
                className="tour-code"
                style={{ top: bottom + HELD_HEIGHT }}
                data-tone={stop.hasFailed ? 'lost' : 'ink'}
              >
                <p>
                  {current === BEFORE_START || !place
                    ? walkthrough.file
                    : `${place.file.split('/').at(-1)}:${place.number}`}
                </p>
                {current !== BEFORE_START && (
                  <code>
                    <LuaCode text={statementAt(lines, stop.line)} />
                  </code>
                )}
              </div>
            </>
          );
        }}
      </Stage>
      <ol className="tour-printed">
        {stops.map(({ title, text }) => (
          <li key={title}>
            <Prose text={text} />
          </li>
        ))}
      </ol>
    </>
  );
}

/** Jobs between two keys exist only in the script's variables, so they are drawn above its code. */
function Held({ jobs, y }: { readonly jobs: readonly string[]; readonly y: number }): ReactNode {
  const { width } = useStage();
  const shown = jobs.slice(0, width < 380 ? 1 : 2);
  const rest = jobs.length - shown.length;
  const xOf = (index: number): number => gutterOf(width) + 8 + index * HELD_PITCH;
  return (
    <>
      {shown.map((job, index) => (
        <Job
          key={job}
          id={job}
          name={labelJob(job).name}
          isMarked
          x={xOf(index)}
          y={y}
          width={HELD_PITCH - 10}
          height={26}
        />
      ))}
      {jobs.length > 0 && (
        <Label x={xOf(shown.length)} y={y + 4} tone="ink">
          {rest > 0 && `+${rest} `}in the script
        </Label>
      )}
    </>
  );
}
