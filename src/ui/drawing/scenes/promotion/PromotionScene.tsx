import type { ReactNode } from 'react';
import {
  Ground,
  Job,
  labelSize,
  textWidth,
  Trail,
  Tray,
  useLanded,
  Verdict,
  Worker,
  type Outcome,
} from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { relativeX, useStage } from '../../stage-context.ts';
import { Gaps } from '../line/Gaps.tsx';
import '../line/line.css';
import { Plinth } from '../line/Plinth.tsx';
import { DelayedRow, type DraggableClock } from './DelayedRow.tsx';
import { measurePromotion, type Measures } from './measures.ts';
import { placeLine, placeOthers, placeRow, traceDescent } from './places.tsx';
import './promotion.css';
import type { PromotionContents } from './types.ts';
import { useMoves } from './use-moves.ts';

interface PromotionSceneProps extends PromotionContents {
  /** In Unix seconds if there is a clock. */
  readonly now: number;
  readonly clock?: DraggableClock;
  /** What to call each key. The line's names go from the longest to the shortest, and the first that fits is used. */
  readonly names: { readonly delayed: ReactNode; readonly list?: readonly string[]; readonly set?: readonly string[] };
  /** A caption needs the clock's row. */
  readonly verdict?: Outcome | undefined;
  /** In px. Defaults to the stage's. */
  readonly height?: number;
  /** Draws what the figure adds, behind the jobs. */
  readonly children?: (measures: Measures) => ReactNode;
}

/** The room that the verdict leaves for a clock at the end of its range, in px. */
const CLOCK_CORNER = 64;

/** The timeline above, feeding the line below. List the keys beside it with `KeyList`. */
export function PromotionScene({
  now,
  clock,
  names,
  verdict,
  height,
  children,
  ...contents
}: PromotionSceneProps): ReactNode {
  const stage = useStage();
  const { delayed, worker, marked } = contents;
  const measures = measurePromotion({ ...stage, height: height ?? stage.height }, contents, clock !== undefined);
  const { floor, rows, slot, jobHeight, worker: machine } = measures.set;
  const row = placeRow(contents, measures);
  const { spots, gaps } = placeLine(contents, measures);
  const line = spots.filter(({ isHidden }) => !isHidden);
  const places = [...line, ...placeOthers(contents, row, measures)];
  const moveOf = useMoves(places, measures);
  const passing = places.filter((place) => moveOf(place).route).map(({ member }) => member);
  const mood = useLanded(worker?.mood);
  // A job that a script holds hovers above the tray.
  const trayHeight = Math.min(jobHeight + 8, floor - measures.underside - jobHeight - 5);
  const list = measures.list.set;
  const inset = stage.isNarrow ? 8 : 16;
  const verdictEnd = stage.width - (clock ? CLOCK_CORNER : inset);

  function drawName(zone: 'list' | 'set'): ReactNode {
    const { x, slots } = measures[zone].set;
    const name = names[zone]?.find((text) => textWidth(text, labelSize(stage.isNarrow)) + 20 < slots * slot);
    return (
      <p
        key={zone}
        className="line-bracket"
        style={{ left: relativeX(x, stage), top: rows.brackets, width: relativeX(slots * slot, stage) }}
      >
        <b>{name ?? names[zone]?.at(-1)}</b>
      </p>
    );
  }

  return (
    <>
      <DelayedRow {...{ delayed, now, clock, measures, passing }} />
      <div aria-hidden="true">
        <Label x={inset} y={inset / 2 + 3} tone="due" strong>
          {names.delayed}
        </Label>
        {names.list && <Tray x={list.x} y={floor - trayHeight} width={list.slots * slot} height={trayHeight + 12} />}
        <Ground y={floor} />
        {(['list', 'set'] as const).map((zone) => names[zone] && drawName(zone))}
        {worker && (
          <Label x={machine.x} y={rows.scores + 1} anchor="middle" tone="ink" strong>
            Worker
          </Label>
        )}
        <Gaps gaps={gaps} measures={measures.set} />
        {delayed.map(({ member, trail }, index) => {
          const spot = line.find((each) => each.member === member);
          const points = spot && trail && traceDescent(row[index]!.x, spot, line, measures);
          return points && <Trail key={member} points={points} tone={trail} weight={2.6} />;
        })}
      </div>
      {mood && <Worker x={machine.x} y={floor} scale={machine.scale} mood={mood} />}
      {children?.(measures)}
      {line.map(
        (spot) => spot.plinth && <Plinth key={spot.member} spot={spot} measures={measures.set} move={moveOf(spot)} />,
      )}
      {places.map((place) => (
        <Job
          key={place.member}
          name={place.member}
          x={place.x}
          y={place.y}
          {...place.look}
          isMarked={place.member === marked}
          move={moveOf(place)}
        />
      ))}
      {verdict && <Verdict key={verdict.text} {...verdict} x={verdictEnd} y={inset / 2 - 2} anchor="end" />}
    </>
  );
}
