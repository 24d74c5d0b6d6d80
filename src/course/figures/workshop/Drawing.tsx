import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Ground, Machine, Nameplate, toPath, Tray, useLanded, Worker } from '#ui/drawing/cast/index.ts';
import { Arrow, Item, Label, Path, type Point, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { HOUR } from '#lib/time.ts';
import type { ReactNode } from 'react';
import { Jobs, type Box } from './Jobs.tsx';
import { Keys } from './Keys.tsx';
import { layOut, type Layout, type Way } from './layout.ts';
import { countIn, listJobs } from './list-jobs.ts';
import { BOARD, dueLabel, isPaused, weekTime, type Part, type WorkshopState } from './queue.ts';
import { Readers } from './Readers.tsx';
import type { WorkshopActions } from './scenario.ts';

const WORKER_ACTIONS = [
  ['take', 'Take next job'],
  ['finish', 'Complete'],
  ['fail', 'Fail'],
] as const;
const TONES: Partial<Record<Way, Tone>> = {
  delay: 'due',
  schedule: 'due',
  promote: 'due',
  retry: 'lost',
  fail: 'lost',
};

/** The queue's keys between the mail app and the worker, in the order in which a job passes through them. */
export function Drawing({ frame, act, ...stage }: DrawingProps<WorkshopState, WorkshopActions>): ReactNode {
  const { keys, state } = frame;
  const jobs = listJobs(keys, state);
  const earlier = useLanded(jobs, jobs.map(({ member, part }) => [member, part]).join());
  // A key makes room before a job arrives, and keeps it until the job has landed somewhere else.
  const roomIn = (part: Part): number => Math.max(countIn(jobs, part), countIn(earlier, part));
  const [schedule] = keys.sortedSet(MAIL.repeat);
  const needs = {
    wait: roomIn('wait'),
    prioritized: roomIn('prioritized'),
    failed: roomIn('failed') > 0,
    repeat: schedule !== undefined,
    board: countIn(jobs, 'completed') > 0 || keys.sortedSet(BOARD).some(({ score }) => score !== 0),
  };
  const layout = layOut(stage, needs);
  const { ways, app, worker } = layout;
  const hasRetry = roomIn('active') > 0 || jobs.some((job) => job.state === 'late');
  const isHidden: Partial<Record<Way | Box, boolean>> = {
    // One ready key is always drawn, so that the route has no gap.
    wait: needs.wait === 0 && needs.prioritized > 0,
    prioritized: needs.prioritized === 0,
    failed: !needs.failed,
    fail: !needs.failed,
    upsert: !schedule,
    schedule: !schedule,
    retry: !hasRetry,
  };
  const boxes = (['delayed', 'prioritized', 'wait', 'completed', 'failed'] as const).filter((box) => !isHidden[box]);
  const running = countIn(earlier, 'active');
  const scale = stage.isNarrow ? 0.52 : 1;

  function caption(way: Way, text: string, anchor: 'start' | 'middle' | 'end', dx: number, dy: number): ReactNode {
    const [from, to] = ways[way] as [Point, Point];
    return (
      <Label x={(from.x + to.x) / 2 + dx} y={(from.y + to.y) / 2 + dy} anchor={anchor} tone={TONES[way]}>
        {text}
      </Label>
    );
  }

  return (
    <>
      <div aria-hidden="true">
        <Ground y={layout.floor} />
        {layout.desk && <Tray {...layout.desk} />}
        {(Object.keys(ways) as Way[]).map((way) => {
          const corners = ways[way];
          const stroke = { tone: TONES[way], weight: 2, dashed: way === 'retry', instant: true };
          return (
            !isHidden[way] && (
              <div key={way}>
                {corners.length > 2 && <Path d={toPath(corners.slice(0, -1))} {...stroke} />}
                <Arrow from={corners.at(-2)!} to={corners.at(-1)!} {...stroke} />
              </div>
            )
          );
        })}
        {!stage.isNarrow && caption('promote', 'when due', 'start', 10, -9)}
        {stage.width > 800 && (
          <>
            {caption('delay', 'delay', 'start', 8, -16)}
            {caption('add', 'no delay', 'middle', 0, -23)}
            {hasRetry && caption('retry', 'retry', 'end', -2, -24)}
          </>
        )}
        <Clock now={state.now} hasFace={stage.isNarrow ? stage.width > 340 : stage.width > 760} {...layout.clock} />
        {schedule && (
          <Item {...layout.boxes.repeat} className="workshop-schedule">
            <b>repeat</b> {dueLabel(schedule.score, state.now)}
          </Item>
        )}
        <Machine kind="producer" mood="awake" {...app} scale={scale} />
        <Nameplate {...app} name="Mail app" />
        <Worker mood={running > 0 ? 'busy' : isPaused(keys) ? 'asleep' : 'awake'} {...worker} scale={scale} />
        <Nameplate {...worker} name="Worker">
          {isPaused(keys) ? 'paused' : running > 0 ? `${running} active` : 'idle'}
        </Nameplate>
      </div>
      <Jobs {...{ jobs, earlier, layout, boxes }} added={state.added} onPromote={(rank) => act('promote', rank)} />
      {WORKER_ACTIONS.map(([action, label], index) => (
        <Item key={action} className="workshop-button" instant {...layout.buttons[index]!}>
          <Button disabled={action !== 'take' && countIn(jobs, 'active') === 0} onClick={() => act(action)}>
            {label}
          </Button>
        </Item>
      ))}
      {needs.board && <Readers keys={keys} onOpen={(reader) => act('open', reader)} {...layout.boxes.board} />}
      <Keys keys={keys} state={state} />
    </>
  );
}

/** The day and the time. `now` is in Unix ms. */
function Clock({
  now,
  hasFace,
  ...corner
}: Layout['clock'] & { readonly now: number; readonly hasFace: boolean }): ReactNode {
  const words = weekTime(now).split(' ');
  const turn = (period: number): string => `rotate(${((360 * (now % period)) / period).toFixed(1)})`;
  return (
    <Item {...corner} className="workshop-clock">
      {hasFace && (
        <svg viewBox="-20 -20 40 40">
          <circle r={18} />
          <path d="M0 0v-8" transform={turn(12 * HOUR)} />
          <path d="M0 0v-13" transform={turn(HOUR)} />
        </svg>
      )}
      <span>
        {words.slice(0, -1).join(' ')} <b>{words.at(-1)}</b>
      </span>
    </Item>
  );
}
