import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import {
  Ground,
  Job,
  labelSize,
  shorten,
  useChange,
  type JobLook,
  type JobState,
  type Move,
  type Route,
} from '#ui/drawing/cast/index.ts';
import { Label, Path, useStage, type Point, type Rect } from '#ui/drawing/index.ts';
import { labelJob } from '#ui/keys/cards.ts';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import type { Walkthrough } from '../walkthrough.ts';
import { BEFORE_START, type Stop } from './build-tour.ts';
import { hasJobs } from './cards.ts';
import { Checks } from './Checks.tsx';
import { CommandArrow } from './CommandArrow.tsx';
import { fillTray, type FilledTray } from './fill-tray.ts';
import { KeyTray } from './KeyTray.tsx';
import { around, layOut, type Layout } from './layout.ts';
import { statementAt } from './statement.ts';

const MOVE_MS = 850;
/** In px. */
const HELD_PITCH = 60;
const FOLD = 10;
const TURN_ROOM = 110;

export interface DrawingProps {
  readonly walkthrough: Walkthrough;
  readonly lines: readonly SourceLine[];
  readonly stops: readonly Stop[];
  /** The index of `stop`, which is not among `stops` before the script runs. */
  readonly current: number;
  readonly stop: Stop;
  readonly keys: KeyView;
}

interface PlacedJob extends Point, Omit<JobLook, 'scale' | 'state'> {
  readonly name: string;
  /** A key, or `script`. */
  readonly holder: string;
}

/**
 * An arrow joins the script to the key that its current line uses. A job that the line removes follows the arrow and
 * lands on top of the script. It stays there until another line adds it to a key, and is lost if the script fails
 * first. An outline and the earlier arrows show where it came from.
 */
export function Drawing({ walkthrough, lines, stops, current, stop, keys }: DrawingProps): ReactNode {
  const statements = stops.map(({ line }) => statementAt(lines, line));
  const hasChecks = stops.some(({ foundNothingIn }) => foundNothingIn);
  const layout = layOut(walkthrough.tour, statements, hasChecks, useStage());
  const { sheet, floor, margin, scale, isNarrow } = layout;
  const centre = sheet.x + sheet.width / 2;
  const passed = stops.slice(0, current + 1);
  const initial = (passed[0] ?? stop).before;
  const dueBound = passed.findLast((other) => other.dueBound !== undefined)?.dueBound;
  const runSlots = passed.findLast((other) => other.runSlots)?.runSlots ?? [];
  const contents = { walkthrough, initial, keys, stop, dueBound, runSlots };
  const trays = layout.trays.map((box) => fillTray(box, layout, contents));
  const checked = new Set(passed.map(({ foundNothingIn }) => foundNothingIn));
  const held = stackHeld(stop, layout);
  const top = held.length > 0 ? held.at(-1)!.y - layout.jobHeight : sheet.y;
  const jobs = [...trays.flatMap(jobsIn), ...held];
  const turn = Math.min(Math.max(...trays.map(({ right }) => right)) + TURN_ROOM, sheet.x - 4);
  const earlier = useChange(jobs, jobs.map(({ name, holder }) => name + holder).join())?.earlier;

  function stateOf({ name, holder }: PlacedJob): JobState {
    if (holder === 'script' && stop.hasFailed) return 'lost';
    const isDueOrNext = passed.some(({ lookedIn, mentioned }) => lookedIn !== undefined && mentioned.includes(name));
    return isDueOrNext || holder === MAIL.active ? 'ready' : 'waiting';
  }

  /** Whether other jobs stand between this one and the script, with enough headroom to jump over them. */
  const isBlocked = ({ holder, x, y }: PlacedJob): boolean =>
    holder !== 'script' && y > 2 * layout.jobHeight && jobs.some((other) => other.holder === holder && other.x > x);

  function moveOf(job: PlacedJob): Move | undefined {
    const { name, holder } = job;
    const source = earlier?.find((other) => other.name === name);
    // A job that the script has just created comes out of it.
    const hasTravelled = source ? source.holder !== holder : holder !== 'script' && stop.created.includes(name);
    if (!hasTravelled) return undefined;
    const rise = (end: PlacedJob | undefined): number => (end && isBlocked(end) ? layout.jobHeight : 0);
    const route: Route = (from, to) => {
      const [start, end] = [
        { x: from.x, y: from.y - rise(source) },
        { x: to.x, y: to.y - rise(job) },
      ];
      return [from, ...around(turn)(start, end), to];
    };
    return { route, ms: MOVE_MS, from: { x: centre, y: sheet.y } };
  }

  const place = current === BEFORE_START ? undefined : lines[stop.line - 1]!.place;
  const file = place?.file.split('/').at(-1) ?? walkthrough.file;
  const reach = Math.max(sheet.width / 2 + 4, held.length > 1 && !isNarrow ? HELD_PITCH : 0);
  const script = { x: centre, y: top - 4, left: centre - reach };
  return (
    <>
      <Ground y={floor} />
      {trays.map((tray) => (
        <KeyTray
          key={tray.key}
          name={tray.lane === 'hash' ? walkthrough.job : tray.lane}
          wasChecked={checked.has(tray.key)}
          {...{ tray, layout, keys, stop }}
        />
      ))}
      {hasChecks && <Checks {...{ stops, current, trays }} />}
      <Sheet {...{ sheet, stop }} shown={held.length} />
      {withArrows(passed).map((other) => (
        <CommandArrow key={other.title} stop={other} isPast={other !== stop} {...{ trays, script, turn }} />
      ))}
      {jobs.map((job) => (
        <Job key={job.name} {...job} scale={scale} state={stateOf(job)} move={moveOf(job)} />
      ))}
      <Label x={margin + 2} y={floor + 2}>
        {shorten(file, sheet.x - 40, labelSize(isNarrow))}
        {place && `:${place.number}`}
      </Label>
      <p
        className="tour-code"
        style={{ top: floor + 25, insetInline: margin }}
        data-failed={stop.hasFailed || undefined}
      >
        {place ? (
          <code>
            <LuaCode text={statementAt(lines, stop.line)} />
          </code>
        ) : (
          'No line has run yet.'
        )}
      </p>
    </>
  );
}

interface SheetProps {
  readonly sheet: Rect;
  readonly stop: Stop;
  /** How many of the held jobs are drawn. */
  readonly shown: number;
}

/** The script, as a page of code. It counts the jobs that it has lost, or that do not all fit on top of it. */
function Sheet({ sheet: { x, y, width, height }, stop: { held, hasFailed }, shown }: SheetProps): ReactNode {
  const tone = hasFailed ? 'lost' : 'ink';
  const hasCount = held.length > (hasFailed ? 0 : shown);
  const status = `${hasFailed ? 'lost' : 'holds'} ${held.length}`;
  const outline = `M${x},${y}h${width}v${height - FOLD}l${-FOLD},${FOLD}H${x}z`;
  const fold = `M${x + width},${y + height - FOLD}h${-FOLD}v${FOLD}`;
  const code = `M${x + 9},${y + height - 21}h${width - 22}M${x + 16},${y + height - 15}h${width - 36}M${x + 9},${y + height - 9}h${width / 3}`;
  return (
    <div className="tour-sheet">
      <Path d={outline + fold} tone={tone} weight={2} fill="tint" instant />
      {!hasCount && <Path d={code} weight={2} instant />}
      <Label x={x + width / 2} y={y + 5} width={width - 4} anchor="middle" tone={tone}>
        <b>Lua script</b>
        {hasCount && <div aria-hidden="true">{status}</div>}
        {held.length > 0 && (
          <span className="visually-hidden">
            {' '}
            {status}: {held.join(', ')}
          </span>
        )}
      </Label>
    </div>
  );
}

/** How many times a job has left or joined a key so far. */
const progress = (stop: Stop | undefined): number =>
  stop?.moves.flatMap(({ from, to }) => (to ? [from, to] : from)).length ?? 0;

/** The stops whose arrows are drawn: the current one, and earlier ones that moved a job. A key has at most one. */
function withArrows(passed: readonly Stop[]): readonly Stop[] {
  return passed
    .filter((stop, index) => stop === passed.at(-1) || progress(stop) > progress(passed[index - 1]))
    // The padlock shows a lock, and a cross shows a check of one key that found nothing.
    .filter(({ lockMs, foundNothingIn, touched }) => lockMs === undefined && !(foundNothingIn && touched.length === 1))
    .filter(
      ({ touched }, index, all) =>
        !all.slice(index + 1).some((later) => later.touched.some((key) => touched.includes(key))),
    );
}

function jobsIn({ lane, key, slots, feet }: FilledTray): PlacedJob[] {
  return slots
    .filter(({ isGone }) => hasJobs(lane) && !isGone)
    .map(({ member, name, x, isMarked }) => ({ name: member, label: name, holder: key, x, y: feet, isMarked }));
}

/** Piles as many of the held jobs as will fit on top of the script, with the first to leave uppermost. */
function stackHeld({ held }: Stop, { sheet, jobHeight, isNarrow }: Layout): PlacedJob[] {
  const columns = isNarrow ? 1 : 2;
  const shown = held.slice(0, columns * Math.floor(sheet.y / jobHeight)).toReversed();
  return shown.map((name, index) => {
    const row = Math.floor(index / columns);
    const inRow = Math.min(shown.length - row * columns, columns);
    return {
      name,
      label: labelJob(name).name,
      holder: 'script',
      isMarked: true,
      x: sheet.x + sheet.width / 2 + ((inRow - 1) / 2 - (index % columns)) * HELD_PITCH,
      y: sheet.y - row * jobHeight,
    };
  });
}
