import { Arrow, Dot, Label, Lane, Line, Path, Worker, type Mood, type Rect } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { WORKER_WIDTH, type Layout } from './layout.ts';
import { LEASE_SECONDS } from './methods.ts';
import { METHOD, STEPS, type CrashState } from './scenario.ts';

interface TrackProps {
  readonly state: CrashState;
  readonly worker: 0 | 1;
  readonly layout: Layout;
}

const TEETH = 6;

/** A jagged gap through a track. */
function crack(x: number, { y, height }: Rect): string {
  const edge = (offset: number): string[] =>
    Array.from(
      { length: TEETH + 1 },
      (_, tooth) => `${x + offset + (tooth % 2 ? -3 : 3)},${y + (tooth * height) / TEETH}`,
    );
  return `M${[...edge(-3), ...edge(3).toReversed()].join('L')}Z`;
}

function conditionOf({ phase, completed, outcome }: CrashState, worker: 0 | 1): { mood: Mood; status: string } {
  if (phase === 'ready' && worker === 0) return { mood: 'awake', status: 'ready' };
  if (worker === 0)
    return phase === 'running' ? { mood: 'busy', status: 'running' } : { mood: 'crashed', status: 'crashed' };
  if (phase !== 'later') return { mood: 'asleep', status: 'idle' };
  if (outcome && completed[1].length === 0) return { mood: 'asleep', status: 'no job' };
  return { mood: outcome ? 'awake' : 'busy', status: `${LEASE_SECONDS} s later` };
}

/** One worker's three steps, with arrows to Redis and to the customer for those it has taken. */
export function Track({ state, worker, layout: { tracks, redis, crashX, stepX } }: TrackProps): ReactNode {
  const box = tracks[worker];
  const done = state.completed[worker];
  const condition = conditionOf(state, worker);
  const isBroken = condition.mood === 'crashed';
  const y = box.y + box.height / 2;
  const breakX = crashX(state.crash);
  const reached = isBroken ? breakX : done.length > 0 ? stepX(done.length - 1) : box.x;
  const [near, far] = worker === 0 ? [box.y + box.height + 2, redis.y - 2] : [box.y - 2, redis.y + redis.height + 2];
  const isDuplicate = worker === 1 && state.charges > 1;
  return (
    <>
      <Worker {...box} {...condition} x={0} width={WORKER_WIDTH} name={`Worker ${worker === 0 ? 'A' : 'B'}`} isColumn />
      <Lane {...box} width={isBroken ? breakX - box.x : box.width} instant />
      {isBroken && <Lane {...box} x={breakX} width={box.x + box.width - breakX} tone="lost" hatched instant />}
      <Line from={{ x: box.x, y }} to={{ x: stepX(STEPS.length - 1), y }} dashed />
      {reached > box.x && <Line from={{ x: box.x, y }} to={{ x: reached, y }} tone="ink" weight={3} />}
      {isBroken && <Path d={crack(breakX, box)} tone="lost" fill="solid" instant />}
      {STEPS.map((step, index) => {
        const isDone = done.includes(step);
        const tone = !isDone ? 'muted' : step === 'charge' && isDuplicate ? 'lost' : 'ink';
        return (
          <Fragment key={step}>
            <Label x={stepX(index)} y={y - 35} anchor="middle" tone={tone} strong>
              {step}
            </Label>
            <Dot x={stepX(index)} y={y} radius={13} hollow={!isDone} tone={tone}>
              {isDone && '✓'}
            </Dot>
          </Fragment>
        );
      })}
      <Label x={stepX(0)} y={y + 17} anchor="middle">
        by {METHOD.labels[state.method]}
      </Label>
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
