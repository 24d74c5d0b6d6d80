import { Actor, Handle, Job, KeyList, Result, type JobProps } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Banknote, BANKNOTE_PITCH } from '../shared/drawings/Banknote.tsx';
import { layOut, type Layout } from './layout.ts';
import { LeaseTimer } from './LeaseTimer.tsx';
import { JOB_ID, LEASE_SECONDS } from './methods.ts';
import { CRASH_POINTS, STEPS, type CrashActions, type CrashState } from './scenario.ts';
import { Track } from './Track.tsx';

type Props = DrawingProps<CrashState, CrashActions>;
type PartProps = Props & { readonly layout: Layout };

const WORKERS = ['Worker A', 'Worker B'];
const CARD = { top: 42, height: 48 };

export function Drawing(props: Props): ReactNode {
  const { frame, act, width } = props;
  const { state } = frame;
  const layout = layOut(width);
  return (
    <>
      <Track state={state} worker={0} layout={layout} />
      <Track state={state} worker={1} layout={layout} />
      <RedisBox {...props} layout={layout} />
      <Customer {...props} layout={layout} />
      {state.phase !== 'ready' && (
        <Handle
          label="Where worker A crashes"
          text={CRASH_POINTS[state.crash]!}
          min={0}
          max={STEPS.length}
          value={state.crash}
          onChange={(crash) => act('crash', crash)}
          scale={layout.crashX}
          y={0}
          lineTo={layout.tracks[0].y + 6}
          width={124}
        >
          crash here
        </Handle>
      )}
    </>
  );
}

/** What Redis knows about the job. */
function describeJob({ state, keys }: Props['frame']): Pick<JobProps, 'detail' | 'state'> {
  if (state.outcome === 'lost') return { detail: 'lost', state: 'lost' };
  if (state.outcome === 'stuck') return { detail: <b data-tone="lost">stuck in active</b> };
  if (state.completed.flat().includes('finish')) return { detail: '✓ finished', state: 'finished' };
  const held = state.phase === 'running' || state.completed[1].length > 0 ? 'running' : 'waiting';
  if (keys.list('active').length > 0) return { detail: 'in active', state: held };
  const deadline = keys.sortedSet('jobs')[0]?.score;
  if (deadline === 0 || keys.list('jobs').length > 0) return { detail: 'waiting' };
  if (deadline === undefined) return { detail: 'removed', state: 'absent' };
  if (state.phase === 'later' && deadline <= LEASE_SECONDS) return { detail: 'lease expired', state: 'due' };
  return { detail: `leased to ${deadline > LEASE_SECONDS ? 'B' : 'A'}`, state: held };
}

function RedisBox({ frame, layout: { redis, stepX } }: PartProps): ReactNode {
  const width = Math.min(redis.width - 50, 120);
  const deadline = frame.keys.sortedSet('jobs')[0]?.score ?? 0;
  const x = Math.min(stepX(0) - width / 2, redis.width - width - 8);
  const hasFailed = frame.state.outcome === 'lost' || frame.state.outcome === 'stuck';
  return (
    <>
      <Actor kind="server" name="Redis" tone={hasFailed ? 'lost' : undefined} {...redis} />
      <Job name={JOB_ID} {...describeJob(frame)} x={x} y={redis.y + CARD.top} width={width} height={CARD.height} />
      {deadline > 0 && (
        <LeaseTimer
          x={x - 22}
          y={redis.y + CARD.top + CARD.height / 2}
          deadline={deadline}
          isExpired={deadline <= (frame.time ?? 0)}
        />
      )}
      <KeyList name="jobs" members={[...frame.keys.sortedSet('jobs'), ...frame.keys.list('jobs')]} />
      <KeyList name="active" members={frame.keys.list('active')} />
    </>
  );
}

function describeCharges({ charges, outcome }: CrashState): string {
  if (charges === 0) return outcome ? 'Never paid' : 'Not paid';
  return charges > 1 ? 'Paid twice' : 'Paid once';
}

function Customer({ frame: { state }, layout: { customer, tracks, stepX } }: PartProps): ReactNode {
  const { charges, completed, outcome } = state;
  const payers = WORKERS.filter((_, worker) => completed[worker]!.includes('charge'));
  const isWrong = charges > 1 || (outcome !== undefined && charges === 0);
  const x = Math.max(stepX(1) - BANKNOTE_PITCH / 2, customer.x + 8);
  return (
    <>
      <Actor kind="user" name="Customer" tone={isWrong ? 'lost' : undefined} {...customer} />
      <KeyList name="payment requests" members={payers}>
        {(name, index) => (
          <Banknote
            x={x + index * BANKNOTE_PITCH}
            y={customer.y + 34}
            tone={index === 0 ? 'success' : isWrong ? 'lost' : 'muted'}
            isVoid={index >= charges}
            from={{ x, y: tracks[WORKERS.indexOf(name)]!.y + 32 }}
          />
        )}
      </KeyList>
      <Result x={x} y={customer.y + 75} tone={isWrong ? 'lost' : outcome === 'done' ? 'success' : 'ink'}>
        {describeCharges(state)}
      </Result>
    </>
  );
}
