import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { anchor, Arrow, centred, Job, KeyList, Label, Lane, Path, priorityTone, Slot } from '#ui/drawing/index.ts';
import { useStage, Worker, type Rect, type Tone } from '#ui/drawing/index.ts';
import { ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { priorityText, RANKED, type DelayedJob } from '../scenarios/delayed-jobs.ts';
import { delayedWidth } from './DelayedTimeline.tsx';

interface PromotionRoutesProps {
  readonly keys: KeyView;
  readonly jobs: readonly DelayedJob[];
  /** The jobs that just arrived. */
  readonly moved: readonly string[];
  /** The script that routes the jobs, and the job that it is holding. */
  readonly script: {
    readonly name: string;
    readonly tone?: Tone | undefined;
    readonly job?: string | undefined;
    /** Whether it has read the job's priority. */
    readonly hasChosen?: boolean;
  };
  /** A tone means that the worker called the script. */
  readonly worker: { readonly status: string; readonly tone?: Tone | undefined };
  readonly waitRule?: string;
}

export const ROUTES_HEIGHT = 380;
const WORKER_HEIGHT = 36;
const TOP = 54;
const HEADER = 28;
const GAP = 6;
/** The rows that the two lanes share. They shrink if there are more jobs. */
const ROWS = 6;

/** A script forks to the wait list and the prioritized set. Reading down from the worker gives the run order. */
export function PromotionRoutes({
  keys,
  jobs,
  moved,
  script,
  worker,
  waitRule = 'no priority',
}: PromotionRoutesProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  const wait = keys.list(MAIL.wait);
  const prioritized = keys.sortedSet(MAIL.prioritized);
  const order = [...wait.toReversed(), ...prioritized.map(({ member }) => member)];
  const priorityOf = (name: string): number =>
    name === RANKED.id ? RANKED.tier : (jobs.find(({ id }) => id === name)?.priority ?? 0);

  const rows = Math.max(order.length, ROWS);
  const waitRows = Math.min(Math.max(wait.length, ROWS / 2), rows - prioritized.length);
  const pitch = (height - TOP - GAP - 2 * HEADER) / rows;
  const laneWidth = Math.max(width * (isNarrow ? 0.34 : 0.28), 110);
  const left = width - laneWidth;
  const waitLane = { x: left, y: TOP, width: laneWidth, height: HEADER + waitRows * pitch };
  const priorityTop = TOP + waitLane.height + GAP;
  const priorityLane = { ...waitLane, y: priorityTop, height: height - priorityTop };
  const gapLeft = delayedWidth(width);
  const fork = centred(
    { x: (gapLeft + left) / 2, y: (TOP + height) / 2 },
    Math.min(left - gapLeft - 6, isNarrow ? 84 : 116),
    42,
  );
  const { x: forkX, y: forkY } = anchor(fork, 'centre');
  const workerLeft = isNarrow ? gapLeft + GAP : Math.min(fork.x, left - 120);

  const chosen = script.job !== undefined && script.hasChosen ? priorityOf(script.job) : undefined;
  const isUsed = (names: readonly string[]): boolean =>
    script.job === undefined && names.some((name) => moved.includes(name));
  const routes = [
    { rule: waitRule, side: 'top', y: TOP + HEADER + pitch / 2, tone: 'ink', isOn: chosen === 0 || isUsed(wait) },
    {
      rule: 'has priority',
      side: 'bottom',
      y: height - 1.5 * pitch,
      tone: 'priority',
      isOn: Boolean(chosen) || isUsed(order.slice(wait.length)),
    },
  ] as const;

  function card(name: string, lane: Rect, row: number): ReactNode {
    const margin = isNarrow ? 31 : 46;
    const box = {
      x: left + margin,
      y: lane.y + HEADER + row * pitch,
      width: laneWidth - margin - (isNarrow ? 4 : 14),
      height: pitch - 4,
    };
    return (
      <>
        <Label x={left + margin / 2} y={box.y + box.height / 2 - 9} anchor="middle" strong={moved.includes(name)}>
          {ordinal(order.indexOf(name) + 1)}
        </Label>
        <Job
          name={name}
          detail={box.height >= 38 && priorityText(priorityOf(name))}
          tone={priorityTone(priorityOf(name))}
          look={moved.includes(name) ? 'filled' : undefined}
          {...box}
        />
      </>
    );
  }

  return (
    <>
      <Worker {...worker} inline x={workerLeft} y={0} width={width - workerLeft} height={WORKER_HEIGHT} />
      <Arrow from={anchor(waitLane, 'top')} to={anchor(waitLane, 'top', TOP - WORKER_HEIGHT - 2)} />
      <Lane {...waitLane} label="Wait list" />
      <Lane {...priorityLane} label={isNarrow ? 'Prioritized' : 'Prioritized set'} tone="priority" />
      {fork.x - gapLeft > 14 && (
        <Arrow
          from={{ x: gapLeft + 1, y: forkY }}
          to={anchor(fork, 'left', 2)}
          tone={script.job === undefined ? script.tone : 'ink'}
          weight={2}
          dashed={script.job === undefined && script.tone === undefined}
        />
      )}
      {worker.tone && (
        <Arrow
          from={{ x: fork.x + 12, y: WORKER_HEIGHT }}
          to={{ x: fork.x + 12, y: fork.y - 3 }}
          tone={worker.tone}
          weight={2}
        />
      )}
      {routes.map(({ rule, side, y, tone, isOn }) => {
        const stroke = { tone: isOn ? tone : 'muted', weight: isOn ? 3 : 1.5 } as const;
        const turn = { x: left - 12, y };
        return (
          <Fragment key={side}>
            <Path d={`M${forkX},${anchor(fork, side).y}Q${forkX},${y} ${turn.x},${y}`} {...stroke} dashed={!isOn} />
            <Arrow from={turn} to={{ x: left - 2, y }} {...stroke} />
            <Label x={left - 5} y={side === 'top' ? y - 27 : y + 9} anchor="end" tone={stroke.tone} strong={isOn}>
              {rule}
            </Label>
          </Fragment>
        );
      })}
      {script.job === undefined ? (
        <>
          <Slot {...fork} tone={script.tone} />
          <Label x={forkX} y={forkY - 9} anchor="middle" tone={script.tone} strong>
            {script.name}
          </Label>
        </>
      ) : (
        <Job
          key={script.job}
          id={script.job}
          name={script.job}
          detail={priorityText(priorityOf(script.job))}
          tone={priorityTone(priorityOf(script.job))}
          look="filled"
          {...fork}
        />
      )}
      <KeyList name={MAIL.wait} members={wait} marks={(name) => ({ head: name === order[0] })}>
        {(name) => card(name, waitLane, order.indexOf(name))}
      </KeyList>
      <KeyList name={MAIL.prioritized} members={prioritized} marks={({ member }) => ({ head: member === order[0] })}>
        {({ member }, rank) => card(member, priorityLane, rank)}
      </KeyList>
    </>
  );
}
