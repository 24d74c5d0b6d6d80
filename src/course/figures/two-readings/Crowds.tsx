import { Crowd, CROWD_ASPECT, hop, Trail } from '#ui/drawing/cast/index.ts';
import type { Point } from '#ui/drawing/index.ts';
import { Plinth } from '#ui/drawing/scenes/line/parts.ts';
import { group } from 'd3-array';
import type { ReactNode } from 'react';
import type { Job } from '../shared/data/jobs.ts';
import { descend, spotAt, type Layout } from './layout.ts';
import { JOBS_OF, type Reading } from './scenario.ts';

interface CrowdsProps {
  /** In run order. */
  readonly jobs: readonly Job[];
  readonly reading: Reading;
  readonly layout: Layout;
}

const TIERS = [1, 2, 3, 4];
export const isUrgent = ({ tier }: Job): boolean => tier === 1;

/** Up to 200 jobs, piled above their due times or on their priorities. Those with priority 1 are coloured. */
export function Crowds({ jobs, reading, layout: { time, line, lanes } }: CrowdsProps): ReactNode {
  const size = Math.min(Math.floor(Math.sqrt(line.plinthWidth * 1.35)), 14);
  const binMs = time.isNarrow ? 30_000 : 20_000;
  const topOf = (tier: number): Point => ({
    x: line.set.x + (tier - 0.5) * line.slot,
    y: line.floor - tier * line.unit,
  });

  function pile(isTimed: boolean): Map<Job, Point> {
    const columns = isTimed ? 1 : Math.floor(line.plinthWidth / size);
    const piles = group(
      JOBS_OF.crowd.filter((job) => jobs.includes(job)),
      ({ due, tier }) => (isTimed ? Math.floor(due / binMs) : tier),
    );
    const points = new Map<Job, Point>();
    for (const [key, members] of piles) {
      const { x, y } = isTimed ? { x: time.x(((key + 0.5) * binMs) / 1000), y: time.axis } : topOf(key);
      for (const [index, job] of members.entries())
        points.set(job, {
          x: x + ((index % columns) - (columns - 1) / 2) * size,
          y: y - 1 - Math.floor(index / columns) * size * CROWD_ASPECT,
        });
    }
    return points;
  }

  const draw = (points: Map<Job, Point>): ReactNode =>
    [false, true].map((urgent) => (
      <Crowd
        key={`${urgent} ${jobs.length}`}
        points={JOBS_OF.crowd.flatMap((job) => (isUrgent(job) === urgent && points.get(job)) || [])}
        state={urgent ? 'ready' : 'kept'}
        size={time.isNarrow ? size : size - 1}
        glides
      />
    ));

  const isTimed = reading === 'delayed';
  const points = pile(isTimed);
  const head = jobs[0] && points.get(jobs[0]);
  const end = { x: line.worker.x, y: line.worker.top - 5 };
  return (
    <div aria-hidden="true">
      {TIERS.map((tier) => (
        <Plinth
          key={tier}
          spot={spotAt(topOf(tier), '', tier)}
          measures={line}
          move={{}}
          isMuted={isTimed || tier !== jobs[0]?.tier}
        />
      ))}
      {!isTimed && <div style={{ opacity: 0.25 }}>{draw(pile(true))}</div>}
      {head && (
        <Trail
          points={
            isTimed
              ? descend(lanes.arrows)({ x: head.x, y: time.underside }, end)
              : hop(22)({ x: head.x - size / 2, y: head.y - size }, end)
          }
          tone="due"
        />
      )}
      {draw(points)}
    </div>
  );
}
