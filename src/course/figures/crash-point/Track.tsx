import { hop, Job, Nameplate, useLanded, Worker, type JobState, type Mood } from '#ui/drawing/cast/index.ts';
import { Arrow, Dot, Label, Line, Path, useStage } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { Layout } from './layout.ts';
import { JOB_ID, LEASE_SECONDS } from './methods.ts';
import { METHOD, STEPS, type CrashState } from './scenario.ts';

interface TrackProps {
  readonly state: CrashState;
  readonly worker: 0 | 1;
  readonly layout: Layout;
}

export const CRACK_HEIGHT = 60;
const TEETH = 6;
const STEP_RADIUS = 11;
const LABEL_HEIGHT = 21;

/** A jagged gap through a track. */
function crack(x: number, y: number): string {
  const edge = (offset: number): string[] =>
    Array.from(
      { length: TEETH + 1 },
      (_, tooth) => `${x + offset + (tooth % 2 ? -3 : 3)},${y + (tooth / TEETH - 0.5) * CRACK_HEIGHT}`,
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

function faceOf({ completed, charges, phase }: CrashState, worker: 0 | 1): JobState {
  if (worker === 1 && charges > 1) return 'late';
  if (completed[worker].includes('finish')) return 'finished';
  return worker === 0 && phase !== 'running' ? 'lost' : 'ready';
}

/** One worker's three steps, with its job on the latest and arrows from Redis and to the customer. */
export function Track({ state, worker, layout }: TrackProps): ReactNode {
  const { isNarrow } = useStage();
  const { rows, gutter, crashX, stepX } = layout;
  const done = state.completed[worker];
  const ticks = Math.min(useLanded(done.length, undefined, JOB_ID), done.length);
  const { mood, status } = conditionOf(state, worker);
  const isBroken = mood === 'crashed';
  const y = rows.tracks[worker]!;
  const start = { x: gutter, y };
  const reached = isBroken ? crashX(state.crash) : stepX(done.length - 1);
  const [near, far] =
    worker === 0 ? [y + STEP_RADIUS + LABEL_HEIGHT, rows.top - 1] : [y - STEP_RADIUS - 3, rows.bottom + 3];
  const chargeTone = worker === 1 && state.charges > 1 ? 'lost' : 'success';
  const terms = state.method === 'lease' ? `for ${LEASE_SECONDS} s` : `by ${METHOD.labels[state.method]}`;
  return (
    <>
      <Worker x={gutter / 2} y={y} scale={layout.jobScale} mood={mood} />
      <Nameplate x={gutter / 2} y={y} name={`Worker ${worker === 0 ? 'A' : 'B'}`} tone={isBroken ? 'lost' : undefined}>
        {status}
      </Nameplate>
      <Line from={start} to={{ x: stepX(STEPS.length - 1), y }} dashed />
      {reached > gutter && <Line from={start} to={{ x: reached, y }} tone="ink" weight={4} />}
      {isBroken && <Path d={crack(reached, y)} tone="lost" fill="solid" instant />}
      {STEPS.map((step, index) => {
        const tone = index >= ticks ? 'muted' : step === 'charge' ? chargeTone : 'ink';
        return (
          <Fragment key={step}>
            <Label x={stepX(index)} y={y + STEP_RADIUS + 1} anchor="middle" tone={tone}>
              <b>{step}</b> {step === 'claim' && !isNarrow && terms}
              {done.includes(step) && <span className="visually-hidden"> done</span>}
            </Label>
            <Dot x={stepX(index)} y={y} radius={STEP_RADIUS} hollow={index >= ticks} tone={tone}>
              {index < ticks && <span aria-hidden="true">✓</span>}
            </Dot>
          </Fragment>
        );
      })}
      {done.includes('claim') && (
        <>
          <Arrow from={{ x: stepX(0), y: far }} to={{ x: stepX(0), y: near }} tone="due" weight={2.2} />
          <Job
            name={JOB_ID}
            label=""
            state={faceOf(state, worker)}
            x={stepX(done.length - 1)}
            y={y - STEP_RADIUS}
            scale={layout.jobScale}
            move={{ from: layout.stored, route: hop(done.length > 1 ? STEP_RADIUS : 0) }}
          />
        </>
      )}
      {ticks > 1 && (
        <Arrow from={{ x: stepX(1), y: near }} to={{ x: stepX(1), y: far }} tone={chargeTone} weight={2.2} />
      )}
      {worker === 1 && ticks === STEPS.length && state.crash > 0 && (
        <Label x={stepX(0) + 6} y={far + 4} tone="due">
          A’s lease
          <br />
          expired
        </Label>
      )}
    </>
  );
}
