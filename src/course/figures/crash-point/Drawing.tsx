import { Actor, Job, KeyList, Label, type JobProps } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import './crash-point.css';
import { layOut, type Layout } from './layout.ts';
import { LeaseTimer } from './LeaseTimer.tsx';
import { JOB_ID, LEASE_SECONDS } from './methods.ts';
import { Outcomes } from './Outcomes.tsx';
import type { CrashActions, CrashState } from './scenario.ts';
import { Track } from './Track.tsx';

type Props = DrawingProps<CrashState, CrashActions>;
type PartProps = Props & { readonly layout: Layout };
type Look = Pick<JobProps, 'detail' | 'tone' | 'look'>;

const WORKERS = ['Worker A', 'Worker B'];
const CARD = { top: 29, height: 40 };

export function Drawing(props: Props): ReactNode {
  const layout = layOut(props);
  return (
    <>
      <Track state={props.frame.state} worker={0} layout={layout} />
      <Track state={props.frame.state} worker={1} layout={layout} />
      <RedisBox {...props} layout={layout} />
      <Customer {...props} layout={layout} />
      <Outcomes {...props} layout={layout} />
    </>
  );
}

/** What Redis knows about the job. */
function jobLook({ state, keys }: Props['frame']): Look {
  if (state.outcome === 'lost') return { detail: 'lost', tone: 'lost', look: 'crossed' };
  if (state.outcome === 'stuck') return { detail: 'stuck in active', tone: 'lost' };
  if (state.completed.flat().includes('finish')) return { detail: 'finished', tone: 'success', look: 'ghost' };
  if (keys.list('active').length > 0) return { detail: 'in active' };
  const deadline = keys.sortedSet('jobs')[0]?.score;
  if (deadline === 0 || keys.list('jobs').length > 0) return { detail: 'waiting', tone: 'due' };
  if (deadline === undefined) return { detail: 'removed', tone: 'muted', look: 'ghost' };
  if (state.phase === 'later' && deadline <= LEASE_SECONDS) return { detail: 'lease expired', tone: 'due' };
  return { detail: `leased to ${deadline > LEASE_SECONDS ? 'B' : 'A'}` };
}

function RedisBox({ frame, layout: { redis, stepX } }: PartProps): ReactNode {
  const width = Math.min(redis.width - 52, 112);
  const deadline = frame.keys.sortedSet('jobs')[0]?.score ?? 0;
  const x = Math.min(stepX(0) - width / 2, redis.width - width - 8);
  return (
    <>
      <Actor kind="server" name="Redis" {...redis} />
      <Job name={JOB_ID} {...jobLook(frame)} x={x} y={redis.y + CARD.top} width={width} height={CARD.height} />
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

/** How the customer's first or second request for payment is drawn. */
function receiptLook({ charges }: CrashState, index: number): Look {
  if (index === 0) return { detail: 'paid', tone: 'success', look: 'filled' };
  return charges === 1
    ? { detail: 'ignored', tone: 'muted', look: 'crossed' }
    : { detail: 'again', tone: 'lost', look: 'filled' };
}

function Customer({ frame: { state }, layout: { customer, tracks, stepX } }: PartProps): ReactNode {
  const payers = WORKERS.filter((_, worker) => state.completed[worker]!.includes('charge'));
  const isWrong = state.charges > 1 || (state.outcome !== undefined && state.charges === 0);
  const width = Math.min((customer.width - 22) / 2, 112);
  const y = customer.y + CARD.top;
  return (
    <>
      <Actor kind="user" name="Customer" tone={isWrong ? 'lost' : undefined} {...customer} />
      {payers.length === 0 && (
        <Label x={customer.x + 11} y={y + 11} tone={isWrong ? 'lost' : 'muted'}>
          {isWrong ? 'never charged' : 'not charged yet'}
        </Label>
      )}
      <KeyList name="payment requests" members={payers}>
        {(name, index) => (
          <Job
            name="$40"
            {...receiptLook(state, index)}
            x={customer.x + 8 + index * (width + 6)}
            y={y}
            width={width}
            height={CARD.height}
            from={{ x: stepX(1) - width / 2, y: tracks[WORKERS.indexOf(name)]!.y }}
          />
        )}
      </KeyList>
    </>
  );
}
