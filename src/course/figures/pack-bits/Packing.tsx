import type { ScoredMember } from '#engine/redis/index.ts';
import { Job, JOB_SIZE, Tray, useLanded, Verdict, type JobState, type Route } from '#ui/drawing/cast/index.ts';
import { Label, useStage } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { abbreviate, Gauge } from './Gauge.tsx';
import { findOvertaker, MINE, SMALL_MULTIPLIER } from './scenario.ts';

/** The top of each part, in px. */
const TOPS = { heading: 41, gauge: 81, queue: 124 };

interface PartsProps {
  readonly score: number;
  readonly multiplier: number;
  readonly hasCarried: boolean;
}

/** A score in the colours of its two fields. With the small multiplier, they are simply its digits. */
function Parts({ score, multiplier, hasCarried }: PartsProps): ReactNode {
  const [priority, arrival] = [Math.floor(score / multiplier), score % multiplier];
  const isSmall = multiplier === SMALL_MULTIPLIER;
  if (isSmall && priority >= 10_000) return `≈ ${abbreviate(score)}`;
  return (
    <>
      <b data-tone={hasCarried ? 'lost' : 'priority'}>{abbreviate(priority)}</b>
      {isSmall ? '\u2009' : '×2³²\u2009+\u2009'}
      <b data-tone="arrival">{isSmall ? String(arrival).padStart(3, '0') : abbreviate(arrival)}</b>
    </>
  );
}

interface PackingProps {
  readonly x: number;
  readonly width: number;
  readonly floor: number;
  readonly multiplier: number;
  /** The priority and the arrival number of `mine`. */
  readonly tier: number;
  readonly arrival: number;
  /** Scored with this multiplier, in run order. */
  readonly jobs: readonly ScoredMember[];
}

/** The score of `mine` with one multiplier, above the queue that results. */
export function Packing({ x, width, floor, multiplier, tier, arrival, jobs }: PackingProps): ReactNode {
  const stage = useStage();
  const carry = Math.floor(arrival / multiplier);
  const mine = jobs.find(({ member }) => member === MINE)!;
  const priorities = jobs.map(({ score }) => Math.floor(score / multiplier));
  const pitch = (floor - TOPS.queue) / jobs.length;
  const isRoomy = stage.width >= 360;
  const gutter = isRoomy ? Math.max(width * 0.3, 54) : 32;
  const scale = Math.min((pitch - 9) / JOB_SIZE.height, isRoomy ? stage.width / 600 : 0.42);
  const isPassing = useLanded(jobs.indexOf(mine)) !== jobs.indexOf(mine);
  const aside: Route = (from, to) => [from, ...[from, to].map(({ y }) => ({ x: to.x - gutter, y })), to];
  // Passing a new state during the move would freeze the job's labels, and `mine` must show its new score on the way.
  const ownState = useLanded<JobState>(findOvertaker(jobs, tier) ? 'late' : carry > 0 ? 'kept' : 'waiting');

  return (
    <>
      <Label x={x} y={TOPS.heading} tone="ink" strong>
        Multiplier {multiplier === SMALL_MULTIPLIER ? multiplier : '2³²'}
      </Label>
      <Gauge y={TOPS.gauge} score={mine.score} {...{ x, width, multiplier, carry }} />
      <div aria-hidden="true">
        {[...new Set(priorities)].map((priority) => {
          const [first, last] = [priorities.indexOf(priority), priorities.lastIndexOf(priority)];
          const y = TOPS.queue + first * pitch;
          const height = (last - first + 1) * pitch - 4;
          // The score of `mine` has entered this range, but its priority has not changed.
          const isEntered = carry > 0 && priority === tier + carry;
          return (
            <Fragment key={priority}>
              <Tray {...{ x, y, width, height }} />
              {!isPassing && (
                <Label
                  x={x + gutter / 2}
                  y={y + height / 2 - (isRoomy ? 18 : 9)}
                  anchor="middle"
                  tone={isEntered ? 'lost' : 'priority'}
                >
                  {isRoomy && <div>{isEntered ? 'sorts as' : 'priority'}</div>}
                  <b>{abbreviate(priority)}</b>
                </Label>
              )}
            </Fragment>
          );
        })}
      </div>
      {jobs.map(({ member, score }, row) => {
        const isMine = member === MINE;
        const remark = isMine ? `priority ${abbreviate(tier)}` : row === 0 && 'head';
        // The other jobs are smaller, so that the eye stays on the one whose score changes.
        const size = isMine ? scale : scale * 0.84;
        return (
          <Job
            key={member}
            name={member}
            x={x + gutter + (JOB_SIZE.width * scale) / 2}
            y={TOPS.queue + (row + 0.5) * pitch + (JOB_SIZE.height * size) / 2 - 2}
            scale={size}
            side="right"
            label={remark && stage.width >= 660 ? `${member} (${remark})` : member}
            state={row === 0 ? 'ready' : isMine ? ownState : 'waiting'}
            isMarked={isMine}
            detail={<Parts score={score} multiplier={multiplier} hasCarried={isMine && carry > 0} />}
            move={isMine ? { route: aside, ms: 700 } : { ms: 260, delay: 160 }}
          />
        );
      })}
      <Verdict
        x={x + width / 2}
        y={floor + 4}
        anchor="middle"
        text={carry > 0 ? 'Overflows' : 'Fits'}
        tone={carry > 0 ? 'lost' : 'success'}
      />
    </>
  );
}
