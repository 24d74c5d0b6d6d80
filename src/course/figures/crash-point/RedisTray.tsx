import type { Frame } from '#engine/replay/index.ts';
import { Job, Machine, Tray, type JobState } from '#ui/drawing/cast/index.ts';
import { anchor, inset, KeyList, Label, Timed, TimedText, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { MARGIN, type Layout } from './layout.ts';
import { JOB_ID, LEASE_SECONDS } from './methods.ts';
import type { CrashState } from './scenario.ts';

function describeJob({ state, keys, time = 0 }: Frame<CrashState>): readonly [JobState, string, Tone] {
  if (state.outcome === 'stuck') return ['late', 'stuck in active', 'lost'];
  if (state.completed.flat().includes('finish')) return ['finished', 'finished', 'success'];
  if (keys.list('active').length > 0) return ['kept', 'moved to active', 'ink'];
  const deadline = keys.sortedSet('jobs')[0]?.score;
  if (deadline === 0 || keys.list('jobs').length > 0) return ['ready', 'waiting', 'ink'];
  if (deadline === undefined) return ['absent', 'removed by ZREM', state.outcome === 'lost' ? 'lost' : 'ink'];
  if (deadline <= time) return ['ready', 'A’s lease expired', 'lost'];
  return ['kept', `held for ${deadline > LEASE_SECONDS ? 'B' : 'A'}`, 'due'];
}

/** What Redis knows about the job, with a bar that drains as a lease runs out. */
export function RedisTray({
  frame,
  layout,
}: {
  readonly frame: Frame<CrashState>;
  readonly layout: Layout;
}): ReactNode {
  const { tray, stored, rows } = layout;
  const [face, status, tone] = describeJob(frame);
  const deadline = frame.keys.sortedSet('jobs')[0]?.score ?? 0;
  const secondsLeft = (time: number): number => Math.min(Math.max(deadline - time, 0), LEASE_SECONDS);
  const bar = { ...inset(tray, 2 * MARGIN), y: rows.bottom - 12, height: 6 };
  const drumX = tray.x + tray.width / 4;
  return (
    <>
      <Tray {...tray} />
      <Label x={drumX} y={tray.y + 3} anchor="middle" tone="ink" strong>
        Redis
      </Label>
      <Machine kind="redis" mood="awake" x={drumX} y={stored.y} scale={stored.scale * 0.9} />
      <Job name={JOB_ID} state={face} {...stored} />
      <Label x={anchor(tray, 'centre').x} y={stored.y + MARGIN} anchor="middle" tone={tone} strong>
        {status}
        {deadline > (frame.time ?? 0) && <TimedText text={(time) => `: ${Math.ceil(secondsLeft(time))} s left`} />}
      </Label>
      <Timed
        className="solid"
        tone="due"
        at={(time) => ({ ...bar, width: (bar.width * secondsLeft(time)) / LEASE_SECONDS })}
      />
      <KeyList name="jobs" members={[...frame.keys.sortedSet('jobs'), ...frame.keys.list('jobs')]} />
      <KeyList name="active" members={frame.keys.list('active')} />
    </>
  );
}
