import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Job, Label, Stage, useStage } from '#ui/drawing/index.ts';
import { labelJob } from '#ui/keys/cards.ts';
import { Prose } from '#ui/Prose.tsx';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import type { Walkthrough } from '../walkthrough.ts';
import type { Stop } from './build-tour.ts';
import { startingTone } from './cards.ts';
import { excerpt } from './excerpt.ts';
import { KeyLane, LANE_PITCH } from './KeyLane.tsx';
import './tour.css';

/** In px; keep in step with tour.css. */
const CODE = { row: 19, character: 7.85, header: 38, gutter: 42 } as const;
const HELD_PITCH = 86;

/** The height of the code and the lanes, in px. The minimum leaves the debugger enough room. */
export function stageHeight({ tour }: Walkthrough): { readonly wide: number; readonly narrow: number } {
  const lanes = Math.max(tour.lanes.length, 2);
  return {
    wide: CODE.header + 6 * CODE.row + lanes * LANE_PITCH.wide,
    narrow: CODE.header + 7 * CODE.row + lanes * LANE_PITCH.narrow,
  };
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

/** One stop at a time: a few lines of the script above the keys they work on. */
export function Tour({ walkthrough, lines, stops, current, stop, keys, onSelect }: TourProps): ReactNode {
  const { lanes } = walkthrough.tour;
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
        {({ height, isNarrow }) => {
          const pitch = LANE_PITCH[isNarrow ? 'narrow' : 'wide'];
          const codeHeight = height - lanes.length * pitch;
          return (
            <>
              <Excerpt lines={lines} stop={stop} height={codeHeight} />
              <Held stop={stop} />
              {lanes.map((lane, index) => (
                <KeyLane key={lane} {...{ walkthrough, lane, keys, stop }} y={codeHeight + 6 + index * pitch} />
              ))}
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
function Held({ stop: { held: jobs, start } }: { readonly stop: Stop }): ReactNode {
  const { width, isNarrow } = useStage();
  const shown = jobs.slice(0, isNarrow ? 1 : 2);
  const rest = jobs.length - shown.length;
  const x = width - shown.length * HELD_PITCH - (rest > 0 ? 14 + 8 * String(rest).length : 0);
  return (
    <>
      {jobs.length > 0 && (
        <Label x={x - 8} y={8} anchor="end" tone="ink">
          The script holds
        </Label>
      )}
      {shown.map((job, index) => (
        <Job
          key={job}
          id={job}
          name={labelJob(job).name}
          tone={startingTone(start, job)}
          look="filled"
          x={x + index * HELD_PITCH}
          y={4}
          width={HELD_PITCH - 6}
        />
      ))}
      {rest > 0 && (
        <Label x={width - 6} y={8} anchor="end">
          +{rest}
        </Label>
      )}
    </>
  );
}

interface ExcerptProps extends Pick<TourProps, 'lines'> {
  readonly stop: Stop;
  readonly height: number;
}

function Excerpt({ lines, stop, height }: ExcerptProps): ReactNode {
  const { width, isNarrow } = useStage();
  // On a phone, held jobs take the place of the file name.
  const hasName = !isNarrow || stop.held.length === 0;
  const shown = excerpt(
    lines,
    stop.line,
    Math.max(Math.floor((width - CODE.gutter) / CODE.character), 16),
    Math.floor((height - CODE.header) / CODE.row),
  );
  return (
    <div className="tour-code" style={{ height }}>
      <p>{hasName && shown[0]!.place?.file.replace('includes/', '')}</p>
      {shown.map(({ number, place, rows }) => (
        <div
          key={number}
          aria-current={number === stop.line || undefined}
          data-tone={number === stop.line ? (stop.hasFailed ? 'lost' : 'ink') : undefined}
        >
          <span>{place?.number}</span>
          <code>{number === stop.line ? <LuaCode text={rows.join('\n')} /> : rows.join('\n')}</code>
        </div>
      ))}
    </div>
  );
}
