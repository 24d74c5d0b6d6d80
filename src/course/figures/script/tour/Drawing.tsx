import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import {
  Ground,
  Job,
  labelSize,
  Machine,
  Nameplate,
  over,
  shorten,
  useChange,
  useLanded,
  type JobLook,
  type JobState,
  type Move,
} from '#ui/drawing/cast/index.ts';
import { Label, useStage, type Point } from '#ui/drawing/index.ts';
import { labelJob } from '#ui/keys/cards.ts';
import { count } from '#lib/words.ts';
import { LuaCode } from '../LuaCode.tsx';
import type { SourceLine } from '../source-lines.ts';
import type { Walkthrough } from '../walkthrough.ts';
import { BEFORE_START, type Stop } from './build-tour.ts';
import { hasJobs } from './cards.ts';
import { CommandArrow } from './CommandArrow.tsx';
import { fillTray, type FilledTray } from './fill-tray.ts';
import { KeyTray } from './KeyTray.tsx';
import { around, layOut, type Layout } from './layout.ts';
import { statementAt } from './statement.ts';

const MOVE_MS = 850;
/** In px. */
const HELD_PITCH = 60;
const PLATTER_HEIGHT = 17;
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
 * Redis speaks one line of Lua, and an arrow joins it to the key that the line uses. A job that the line removes leaves
 * its score behind, follows the arrow and lands on top of Redis. It stays there until another line adds it to a key,
 * and is lost if the script fails first. An outline shows where it came from.
 */
export function Drawing({ walkthrough, lines, stops, current, stop, keys }: DrawingProps): ReactNode {
  const statements = stops.map(({ line }) => statementAt(lines, line));
  const layout = layOut(walkthrough.tour, statements, useStage());
  const { redis, aisle, scale, isNarrow } = layout;
  const passed = stops.slice(0, current + 1);
  const initial = (passed[0] ?? stop).before;
  const trays = layout.trays.map((box) => fillTray(box, layout, { walkthrough, initial, keys, stop }));
  const checked = new Set(passed.map(({ foundNothingIn }) => foundNothingIn));
  const held = stackHeld(stop, layout);
  const heldCount = Math.min(useLanded(stop.held.length), stop.held.length);
  const top = held.length > 0 ? held.at(-1)!.y - layout.jobHeight : redis.top;
  const jobs = [...trays.flatMap(jobsIn), ...held];
  const turn = Math.min(Math.max(...trays.map(({ right }) => right)) + TURN_ROOM, redis.x - aisle / 2 + 5);
  const earlier = useChange(jobs, jobs.map(({ name, holder }) => name + holder).join())?.earlier;

  function stateOf({ name, holder }: PlacedJob): JobState {
    if (holder === 'script' && stop.hasFailed) return 'lost';
    const isDueOrNext = passed.some(
      ({ verb, dueBound, mentioned }) => (dueBound !== undefined || verb === 'ZPOPMIN') && mentioned.includes(name),
    );
    return isDueOrNext || holder === MAIL.active ? 'ready' : 'waiting';
  }

  function moveOf(job: PlacedJob): Move | undefined {
    const { name, holder } = job;
    const source = earlier?.find((other) => other.name === name);
    // A job that the script has just created comes out of Redis.
    const hasTravelled = source ? source.holder !== holder : holder !== 'script' && stop.created.includes(name);
    if (!hasTravelled) return undefined;
    // It jumps over any jobs that stand between it and Redis, if there is headroom.
    const inTray = holder === 'script' ? source! : job;
    const isBlocked = jobs.some((other) => other.holder === inTray.holder && other.x > inTray.x);
    const route = isBlocked && inTray.y > 2 * layout.jobHeight ? over(inTray.y - layout.jobHeight) : around(turn);
    return { route, ms: MOVE_MS, from: { x: redis.x, y: redis.top } };
  }

  const place = current === BEFORE_START ? undefined : lines[stop.line - 1]!.place;
  const file = place?.file.split('/').at(-1) ?? walkthrough.file;
  const { x: margin, width: trayWidth } = trays[0]!;
  const reach = isNarrow ? 32 : Math.min(HELD_PITCH, aisle / 2 - 4);
  return (
    <>
      <Ground y={redis.y} />
      {trays.map((tray) => (
        <KeyTray
          key={tray.key}
          name={tray.lane === 'hash' ? walkthrough.job : tray.lane}
          wasChecked={checked.has(tray.key)}
          {...{ tray, layout, keys, stop }}
        />
      ))}
      <Machine kind="redis" mood={stop.hasFailed ? 'worried' : 'awake'} x={redis.x} y={redis.y} scale={redis.scale} />
      <Nameplate x={redis.x} y={redis.y} name="Lua script" />
      <CommandArrow {...{ stop, trays, turn }} redis={{ x: redis.x, y: top - 4, left: redis.x - reach }} />
      {held.length > 0 && (
        <Label
          x={redis.x}
          y={redis.top - PLATTER_HEIGHT}
          anchor="middle"
          width={2 * reach}
          tone={stop.hasFailed ? 'lost' : 'muted'}
        >
          <span className="tour-platter">
            {stop.hasFailed ? 'lost' : 'holds'}{' '}
            <span aria-hidden="true">{isNarrow ? heldCount : count(heldCount, 'job')}</span>
            <span className="visually-hidden">: {stop.held.join(', ')}</span>
          </span>
        </Label>
      )}
      {jobs.map((job) => (
        <Job key={job.name} {...job} scale={scale} state={stateOf(job)} move={moveOf(job)} />
      ))}
      <Label x={margin + 2} y={redis.y + 2}>
        {shorten(file, trayWidth - 20, labelSize(isNarrow))}
        {place && `:${place.number}`}
      </Label>
      <p
        className="tour-code"
        style={{ top: redis.y + 25, insetInline: margin }}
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

function jobsIn({ lane, key, slots, feet }: FilledTray): PlacedJob[] {
  return slots
    .filter(({ isGone }) => hasJobs(lane) && !isGone)
    .map(({ member, name, x, isMarked }) => ({ name: member, label: name, holder: key, x, y: feet, isMarked }));
}

/** Piles as many of the held jobs as will fit on top of Redis, with the first to leave uppermost. */
function stackHeld({ held }: Stop, { redis, jobHeight, isNarrow }: Layout): PlacedJob[] {
  const columns = isNarrow ? 1 : 2;
  const shown = held.slice(0, columns * Math.floor((redis.top - PLATTER_HEIGHT) / jobHeight)).toReversed();
  return shown.map((name, index) => {
    const row = Math.floor(index / columns);
    const inRow = Math.min(shown.length - row * columns, columns);
    return {
      name,
      label: labelJob(name).name,
      holder: 'script',
      isMarked: true,
      x: redis.x + ((inRow - 1) / 2 - (index % columns)) * HELD_PITCH,
      y: redis.top - PLATTER_HEIGHT - row * jobHeight,
    };
  });
}
