import { Arrow, Dot, Label, Lane, Line, Path, useStage, type Rect } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { Layout } from './layout.ts';
import { LEASE_SECONDS, METHODS } from './methods.ts';
import { STEPS, type CrashState } from './scenario.ts';

interface TrackProps {
  readonly state: CrashState;
  readonly worker: 0 | 1;
  readonly layout: Layout;
}

const TEETH = 4;

/** A jagged gap through a track. */
function crack(x: number, { y, height }: Rect): string {
  const edge = (offset: number): string[] =>
    Array.from(
      { length: TEETH + 1 },
      (_, tooth) => `${x + offset + (tooth % 2 ? -3 : 3)},${y + (tooth * height) / TEETH}`,
    );
  return `M${[...edge(-3), ...edge(3).toReversed()].join('L')}Z`;
}

function statusOf({ phase, completed, outcome }: CrashState, worker: 0 | 1): string {
  if (worker === 0) return phase === 'running' ? 'running' : 'crashed';
  if (phase !== 'later') return 'idle';
  return outcome && completed[1].length === 0 ? 'no job' : `${LEASE_SECONDS} s later`;
}

/** One worker's three steps, with arrows to Redis and to the customer for those it has taken. */
export function Track({ state, worker, layout: { tracks, redis, gutter, crashX, stepX } }: TrackProps): ReactNode {
  const box = tracks[worker];
  const done = state.completed[worker];
  const isBroken = worker === 0 && state.phase !== 'running';
  const { isNarrow } = useStage();
  const labelY = box.y + (box.height - 42) / 2;
  const y = labelY + 31;
  const start = gutter + 8;
  const breakX = crashX(state.crash);
  const reached = isBroken ? breakX : done.length > 0 ? stepX(done.length - 1) : start;
  const [near, far] = worker === 0 ? [box.height + 2, redis.y - 2] : [box.y - 2, redis.y + redis.height + 2];
  const isDuplicate = worker === 1 && state.charges > 1;
  return (
    <>
      <Lane {...box} width={isBroken ? breakX : box.width} instant />
      {isBroken && <Lane {...box} x={breakX} width={box.width - breakX} tone="lost" hatched instant />}
      <Label x={8} y={box.y + box.height / 2 - 18} tone={isBroken ? 'lost' : 'muted'}>
        <b data-tone="ink">Worker {worker === 0 ? 'A' : 'B'}</b>
        <div>{statusOf(state, worker)}</div>
      </Label>
      <Line from={{ x: start, y }} to={{ x: stepX(STEPS.length - 1), y }} dashed />
      {reached > start && <Line from={{ x: start, y }} to={{ x: reached, y }} tone="ink" weight={3} />}
      {isBroken && <Path d={crack(breakX, box)} tone="lost" fill="solid" instant />}
      {STEPS.map((step, index) => {
        const command = step !== 'charge' && METHODS[state.method].commands[step];
        const isDone = done.includes(step);
        const tone = !isDone ? 'muted' : step === 'charge' && isDuplicate ? 'lost' : 'ink';
        return (
          <Fragment key={step}>
            <Label x={stepX(index)} y={labelY} anchor="middle" tone={tone}>
              {step}
              {!isNarrow && command && (
                <>
                  {' '}
                  <code>{command}</code>
                </>
              )}
            </Label>
            <Dot x={stepX(index)} y={y} radius={10} hollow={!isDone} tone={tone}>
              {isDone && '✓'}
            </Dot>
          </Fragment>
        );
      })}
      {done.includes('claim') && (
        <Arrow from={{ x: stepX(0), y: far }} to={{ x: stepX(0), y: near }} tone="ink" weight={2} />
      )}
      {done.includes('charge') && (
        <Arrow
          from={{ x: stepX(1), y: near }}
          to={{ x: stepX(1), y: far }}
          tone={isDuplicate ? 'lost' : 'ink'}
          weight={2}
        />
      )}
    </>
  );
}
