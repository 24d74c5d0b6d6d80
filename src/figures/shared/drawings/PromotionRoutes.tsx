import { MAIL } from '#emq/keys.ts';
import type { KeyView } from '#replay/index.ts';
import { Actor, Arrow, Job, KeyList, Label, Lane, Line, priorityTone, useStage, type Tone } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { priorityText, RANKED, type DelayedJob } from '../scenarios/delayed-jobs.ts';

interface PromotionRoutesProps {
  readonly keys: KeyView;
  readonly jobs: readonly DelayedJob[];
  /** The jobs that just arrived, in order. */
  readonly moved: readonly string[];
  /** The most jobs to draw in each lane. */
  readonly capacity: number;
  readonly y: number;
  /** Whoever calls the script. */
  readonly actor: {
    readonly kind: 'worker' | 'user';
    readonly name: string;
    readonly status: ReactNode;
    readonly tone?: Tone | undefined;
  };
  readonly waitRule?: string;
}

export const ROUTES_HEIGHT = { wide: 158, narrow: 222 };
export const ACTOR_WIDTH = 132;
const LANE = { height: 76, pitch: 82 };
const NARROW_ACTOR_HEIGHT = 56;

/** The two destinations of a promoted job, each with its next job on the left. */
export function PromotionRoutes({
  keys,
  jobs,
  moved,
  capacity,
  y,
  actor,
  waitRule = 'no priority',
}: PromotionRoutesProps): ReactNode {
  const { width, isNarrow } = useStage();
  const wait = keys.list(MAIL.wait);
  const prioritized = keys.sortedSet(MAIL.prioritized);
  const left = isNarrow ? 24 : ACTOR_WIDTH + 92;
  const top = isNarrow ? y + NARROW_ACTOR_HEIGHT + 8 : y;
  const waitLane = { y: top, label: 'Wait list: runs first', rule: waitRule, names: wait.toReversed() };
  const priorityLane = {
    y: top + LANE.pitch,
    label: 'Prioritized set',
    rule: 'has priority',
    names: prioritized.map(({ member }) => member),
  };
  const head = wait.at(-1) ?? priorityLane.names[0];

  function card(name: string, lane: typeof waitLane): ReactNode {
    const pitch = Math.min((width - left - 12) / Math.min(lane.names.length, capacity), 86);
    const priority = name === RANKED.id ? RANKED.tier : (jobs.find(({ id }) => id === name)?.priority ?? 0);
    return (
      <Job
        name={name}
        detail={pitch >= 74 ? priorityText(priority) : priority > 0 && `prio ${priority}`}
        x={left + 8 + pitch * lane.names.indexOf(name)}
        y={lane.y + 28}
        width={pitch - 4}
        height={40}
        tone={priorityTone(priority)}
        look={moved.includes(name) ? 'filled' : undefined}
        order={moved.indexOf(name) + 1}
      />
    );
  }

  return (
    <>
      <Actor
        {...actor}
        x={0}
        y={y}
        width={isNarrow ? width : ACTOR_WIDTH}
        height={isNarrow ? NARROW_ACTOR_HEIGHT : ROUTES_HEIGHT.wide}
      />
      {[waitLane, priorityLane].map((lane) => {
        const isUsed = lane.names.some((name) => moved.includes(name));
        const stroke = { tone: isUsed ? 'ink' : 'muted', weight: isUsed ? 2.5 : 1.5, dashed: !isUsed } as const;
        const from = { x: isNarrow ? 10 : ACTOR_WIDTH, y: lane.y + 48 };
        return (
          <Fragment key={lane.label}>
            <Lane
              x={left}
              y={lane.y}
              width={width - left}
              height={LANE.height}
              label={lane.label}
              tone={lane === waitLane ? 'muted' : 'priority'}
            />
            {lane.names.length > capacity && (
              <Label x={width - 8} y={lane.y + 6} anchor="end">
                {lane.names.length - capacity} more
              </Label>
            )}
            {isNarrow ? (
              <Line from={{ ...from, y: y + NARROW_ACTOR_HEIGHT }} to={from} {...stroke} />
            ) : (
              <Label x={(ACTOR_WIDTH + left) / 2} y={from.y - 25} anchor="middle" tone={stroke.tone} strong={isUsed}>
                {lane.rule}
              </Label>
            )}
            <Arrow from={from} to={{ ...from, x: left + 4 }} {...stroke} />
          </Fragment>
        );
      })}
      <KeyList name={MAIL.wait} members={wait.slice(-capacity)} marks={(name) => ({ head: name === head })}>
        {(name) => card(name, waitLane)}
      </KeyList>
      <KeyList
        name={MAIL.prioritized}
        members={prioritized.slice(0, capacity)}
        marks={({ member }) => ({ head: member === head })}
      >
        {({ member }) => card(member, priorityLane)}
      </KeyList>
    </>
  );
}
