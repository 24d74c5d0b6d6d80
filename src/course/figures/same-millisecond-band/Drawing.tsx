import { MAIL } from '#engine/queue/index.ts';
import { formatTime } from '#lib/time.ts';
import {
  drop,
  Ground,
  hop,
  Job,
  labelSize,
  Machine,
  shorten,
  useLanded,
  Verdict,
  type Outcome,
  type Route,
} from '#ui/drawing/cast/index.ts';
import { JobButton, KeyList, Label, Path, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { sum } from 'd3-array';
import type { ReactNode } from 'react';
import { MillisecondRuler, RULER_HEIGHT, TILE_HEIGHT } from '../shared/drawings/MillisecondRuler.tsx';
import { DUE, jobName, NAMES, slotOf, type BandActions, type BandState } from './scenario.ts';
import { Seat } from './Seat.tsx';
import { cellsOf, LAST_SLOT, type Cell } from './slots.ts';
import './magnifier.css';

export const HEIGHT = { wide: 424, narrow: 424 };
/** `rows` and `floor` are the heights at which jobs stand. */
const WIDE = { scale: 0.92, margin: 24, rows: [138, 246], floor: 365 } as const;
const NARROW = { scale: 0.78, margin: 4, rows: [142, 250], floor: 368 } as const;
const TITLE_Y = 48;
const COLUMNS = 6;
/** The width that the first jobs' names need. */
const NAME_WIDTH = 53;
const NAME_OVERHANG = 8;
/** A job lines up with its tile this far below it, and so passes between its neighbours. */
const APPROACH = 70;

const climb: Route = (from, to) => [...drop(from, { x: to.x, y: to.y + APPROACH }), ...hop(14)(to, to)];

/** Lays the cells out in two rows. The shorter row gives its spare column to a summary. */
function layOut(cells: readonly Cell[], left: number, span: number, rows: readonly number[]): Omit<Rect, 'height'>[] {
  const isTight = span < COLUMNS * NAME_WIDTH;
  const split = isTight || cells[COLUMNS - 2]!.summary ? COLUMNS - 1 : COLUMNS;
  return [cells.slice(0, split), cells.slice(split)].flatMap((row, line) => {
    const shares = row.map(({ summary }) => (summary && row.length < COLUMNS && !isTight ? 2 : 1));
    const unit = span / sum(shares);
    return shares.map((share, index) => ({
      x: left + unit * (sum(shares.slice(0, index)) + share / 2),
      y: rows[line]!,
      width: unit * share,
    }));
  });
}

/** Explains the tie-breaker that `newcomer` got or, without one, what the next job will get. @param highest -1 if none */
function explain(highest: number, newcomer: string | undefined): Omit<Outcome, 'tone'> {
  if (highest === LAST_SLOT)
    return { text: `${LAST_SLOT} is taken`, caption: 'it is the last, so the next job will tie' };
  if (newcomer) {
    const caption = highest > 0 ? `the highest in use was ${highest - 1}, plus 1` : 'no tie-breaker was in use';
    return { text: `${newcomer} gets ${highest}`, caption };
  }
  if (highest < 0) return { text: 'None in use', caption: 'the next job gets 0' };
  return {
    text: `Highest in use: ${highest}`,
    caption: `the next job gets ${highest} + 1`,
  };
}

/**
 * One millisecond of the ruler is magnified into its tie-breakers. The producer's job jumps to the tile after the
 * highest one in use, passing any gaps. When it lands, the tile lights up, an arc shows the “+1”, and the verdict says
 * what it got. Only then does the producer bring out its next job.
 */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<BandState, BandActions>): ReactNode {
  const { scale, margin, rows, floor } = isNarrow ? NARROW : WIDE;
  const jobs = keys.sortedSet(MAIL.delayed);
  const [newest, upcoming] = [jobName(state.added - 1), jobName(state.added)];
  const isAirborne = useLanded(state.added) < state.added;
  const highest = jobs.length > 0 ? slotOf(jobs.at(-1)!.score) : -1;
  const cells = cellsOf(jobs, Math.min(highest + 1, LAST_SLOT), newest);
  const newcomer = state.added > state.given && jobs.at(-1)?.member === newest ? newest : undefined;
  const ties = jobs.filter(({ score }) => slotOf(score) === LAST_SLOT).length;
  const hiddenTies = ties - cells.filter(({ slot }) => slot === LAST_SLOT).length;
  const outcome: Outcome =
    ties > 1
      ? {
          text: `${ties} jobs tie at ${LAST_SLOT}`,
          caption: `so they sort by name${hiddenTies > 0 ? ` (${hiddenTies} not shown)` : ''}`,
          tone: 'lost',
        }
      : { ...explain(highest, newcomer), tone: 'arrival' };

  const padding = margin / 2;
  const seats = layOut(cells, margin + padding, width - 2 * (margin + padding), rows);
  const landing = seats[cells.findIndex(({ job }) => job?.member === newest)];
  const step =
    newcomer && ties === 0 && !isAirborne && landing && landing.x - landing.width > margin ? landing : undefined;
  const handoff = { x: width / 2 + 76 * scale, y: floor };
  const standing = cells.flatMap(({ job, slot }, index) => {
    if (!job) return [];
    const { member } = job;
    const { width: room, ...feet } = seats[index]!;
    return (
      <Job
        key={member}
        name={member}
        label={shorten(member, room < NAME_WIDTH ? room : room + NAME_OVERHANG, labelSize(isNarrow))}
        {...feet}
        scale={scale}
        state={slot === LAST_SLOT && ties > 1 ? 'late' : 'waiting'}
        move={member === newest && isAirborne ? { route: climb, ms: 700, from: handoff } : undefined}
      >
        {NAMES.includes(member) && (
          <JobButton label={`Remove ${member}`} icon="close" onPress={() => act('remove', member)} />
        )}
      </Job>
    );
  });
  const waiting = <Job key={upcoming} name={upcoming} {...handoff} scale={scale} state="waiting" />;
  return (
    <>
      <Ground y={floor} />
      <MillisecondRuler
        y={0}
        milliseconds={[DUE - 1, DUE, DUE + 1].map((ms) => ({
          label: formatTime(ms, 'millisecond'),
          isOccupied: ms === DUE,
        }))}
      />
      <div
        className="magnifier"
        style={{ top: RULER_HEIGHT, height: rows[1] + TILE_HEIGHT + 24 - RULER_HEIGHT, insetInline: margin }}
      />
      <Label x={width / 2} y={TITLE_Y} anchor="middle" tone="due">
        <b data-tone="arrival">{LAST_SLOT + 1} tie-breakers</b>, in run order
      </Label>
      {cells.map((cell, index) => (
        <Seat
          key={`${seats[index]!.x} ${seats[index]!.y}`}
          cell={cell}
          {...seats[index]!}
          scale={scale}
          isInTheWay={isAirborne && cell.slot > highest}
          isPassed={cell.slot < highest}
          isTaken={cell.job !== undefined && !(isAirborne && cell.job.member === newest)}
        />
      ))}
      {step && (
        <>
          <Path
            d={`M${step.x - step.width},${step.y + TILE_HEIGHT + 3}c0,18 ${step.width},20 ${step.width},0m-7,4l7,-4l3,7`}
            tone="arrival"
            weight={2.5}
            instant
          />
          <Label x={step.x + 7} y={step.y + TILE_HEIGHT + 3} tone="arrival" strong isSilent>
            +1
          </Label>
        </>
      )}
      <Machine kind="producer" x={width / 2} y={floor} scale={scale} mood={isAirborne ? 'reading' : 'awake'} />
      <Label x={width / 2 - 44 * scale} y={floor - 44 * scale} anchor="end" tone="ink" strong>
        Producer
      </Label>
      {isAirborne ? standing : [...standing, waiting]}
      <KeyList
        name={MAIL.delayed}
        label="Jobs with the lowest and highest tie-breakers"
        members={cells.flatMap(({ job }) => job ?? [])}
        marks={(job) => ({ head: job === jobs[0] })}
        describe={({ score }) => `tie-breaker ${slotOf(score)}`}
      />
      <Verdict key={state.added} x={width / 2} y={floor + 6} anchor="middle" {...outcome} />
    </>
  );
}
