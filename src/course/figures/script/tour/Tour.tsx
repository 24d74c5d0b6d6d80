import type { KeyView } from '#engine/replay/index.ts';
import { Fragment, type ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Arrow, Job, Label, Path, Stage, useStage } from '#ui/drawing/index.ts';
import { labelJob } from '#ui/keys/cards.ts';
import { Prose } from '#ui/Prose.tsx';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import { keyOf, type Walkthrough } from '../walkthrough.ts';
import { BEFORE_START, type Stop } from './build-tour.ts';
import { KeyLane, WIRE_GUTTER } from './KeyLane.tsx';
import { statementAt } from './statement.ts';
import './tour.css';

/** In px. `character` allows for the space that wrapping wastes, and `padding` includes the file name. */
const CODE = { row: 20, character: 10, padding: 52 } as const;
const LANE_GAP = 8;
const MAX_PITCH = 88;
const HELD_PITCH = 102;

/** The height of the code and the lanes, in px. The minimum leaves the debugger enough room. */
export function stageHeight({ tour }: Walkthrough): { readonly wide: number; readonly narrow: number } {
  const lanes = Math.max(tour.lanes.length, 2);
  return { wide: 152 + lanes * 56, narrow: 171 + lanes * 78 };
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

/** One stop at a time: a statement of the script, wired to the keys that it uses. */
export function Tour({ walkthrough, lines, stops, current, stop, keys, onSelect }: TourProps): ReactNode {
  const { lanes } = walkthrough.tour;
  const longest = Math.max(...stops.map(({ line }) => statementAt(lines, line).length));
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
        {({ width, height, isNarrow }) => {
          const needed = CODE.padding + CODE.row * Math.ceil((longest * CODE.character) / width);
          const pitch = Math.min((height - needed) / lanes.length, MAX_PITCH);
          const codeHeight = height - lanes.length * pitch;
          const wireX = width - 5;
          return (
            <>
              <div className="tour-code" style={{ height: codeHeight }}>
                {/* On a phone, held jobs take the place of the file name. */}
                <p>{(!isNarrow || stop.held.length === 0) && walkthrough.file}</p>
                <code data-tone={stop.hasFailed ? 'lost' : 'ink'}>
                  {current === BEFORE_START ? (
                    <span data-tone="muted">Not started yet</span>
                  ) : (
                    <LuaCode text={statementAt(lines, stop.line)} />
                  )}
                </code>
              </div>
              <Held jobs={stop.held} />
              {lanes.map((lane, index) => {
                const box = { y: codeHeight + LANE_GAP + index * pitch, height: pitch - LANE_GAP };
                const y = box.y + box.height / 2;
                const stroke = { tone: stop.hasFailed ? 'lost' : 'ink', weight: 2 } as const;
                return (
                  <Fragment key={lane}>
                    <KeyLane {...{ walkthrough, lane, keys, stop }} {...box} />
                    {stop.touched.includes(keyOf(walkthrough, lane)) && (
                      <>
                        <Path d={`M${wireX},${codeHeight - 2}V${y - 6}q0,6 -6,6`} {...stroke} />
                        <Arrow from={{ x: wireX - 6, y }} to={{ x: width - WIRE_GUTTER + 2, y }} {...stroke} />
                      </>
                    )}
                  </Fragment>
                );
              })}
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

/** Jobs between two keys exist only in the script's variables, so they are drawn on its code. */
function Held({ jobs }: { readonly jobs: readonly string[] }): ReactNode {
  const { width } = useStage();
  const shown = jobs.slice(0, width < 340 ? 1 : 2);
  const rest = jobs.length - shown.length;
  const x = width - shown.length * HELD_PITCH - (rest > 0 ? 16 + 9 * String(rest).length : 0);
  return (
    <>
      {jobs.length > 0 && (
        <Label x={x - 10} y={13} anchor="end" tone="ink">
          holding
        </Label>
      )}
      {shown.map((job, index) => (
        <Job
          key={job}
          id={job}
          name={labelJob(job).name}
          isMarked
          x={x + index * HELD_PITCH}
          y={7}
          width={HELD_PITCH - 10}
        />
      ))}
      {rest > 0 && (
        <Label x={width - 6} y={13} anchor="end">
          +{rest}
        </Label>
      )}
    </>
  );
}
