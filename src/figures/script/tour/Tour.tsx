import type { KeyView } from '#replay/index.ts';
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/index.ts';
import { Stage, useStage } from '#ui/drawing/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import type { Walkthrough } from '../walkthrough.ts';
import type { Stop } from './build-tour.ts';
import { excerpt } from './excerpt.ts';
import { KeyLane, LANE_PITCH } from './KeyLane.tsx';
import './tour.css';

/** In px; keep in step with tour.css. */
const CODE = { row: 19, character: 7.85, header: 30, gutter: 42 } as const;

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
  readonly current: number;
  readonly keys: KeyView;
  readonly onSelect: (stop: number) => void;
}

/** One stop at a time: a few lines of the script above the keys they work on. */
export function Tour({ walkthrough, lines, stops, current, keys, onSelect }: TourProps): ReactNode {
  const stop = stops[current]!;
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

interface ExcerptProps extends Pick<TourProps, 'lines'> {
  readonly stop: Stop;
  readonly height: number;
}

function Excerpt({ lines, stop, height }: ExcerptProps): ReactNode {
  const { width } = useStage();
  const shown = excerpt(
    lines,
    stop.line,
    Math.max(Math.floor((width - CODE.gutter) / CODE.character), 16),
    Math.floor((height - CODE.header) / CODE.row),
  );
  return (
    <div className="tour-code" style={{ height }}>
      <p>{shown[0]!.place?.file.replace('includes/', '')}</p>
      {shown.map(({ number, place, rows }) => (
        <div
          key={number}
          aria-current={number === stop.line || undefined}
          data-tone={number === stop.line ? (stop.hasFailed ? 'lost' : 'arrival') : undefined}
        >
          <span>{place?.number}</span>
          <code>{number === stop.line ? <LuaCode text={rows.join('\n')} /> : rows.join('\n')}</code>
        </div>
      ))}
    </div>
  );
}
