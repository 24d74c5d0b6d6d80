import type { Rect } from '#ui/drawing/index.ts';
import { max, range } from 'd3-array';
import type { StarvationState } from './scenario.ts';
import { keyOf, OPENS, scoreOf, trafficAt, type Arrival, type Policy, type Tier } from './traffic.ts';

/** In px. */
const SHORTEST_BAR = 8;
/** In minutes: the least that the tallest possible bar stands for. */
const MIN_SCALE = 80;

const clamp = (share: number): number => Math.min(Math.max(share, 0), 1);

/**
 * Lays out one queue as bars, head first. Every queue uses the same scale for waiting time.
 * @returns the path of one tier's bars at a time
 */
export function queueBars(
  { outcomes, until }: StarvationState,
  policy: Policy,
  key: string,
  area: Rect,
  maxPitch: number,
): (tier: Tier, time: number) => string {
  const traffic = outcomes[policy];
  const isHere = ({ tier }: Arrival): boolean => keyOf(policy, tier) === key;
  const jobs = [...traffic.runs, ...traffic.waiting.map((job) => ({ ...job, startedAt: Infinity }))]
    .filter(isHere)
    .toSorted((a, b) => scoreOf(policy, a) - scoreOf(policy, b) || (a.id < b.id ? -1 : 1));
  const longest =
    max(
      Object.values(outcomes).flatMap(({ waiting }) => waiting),
      ({ addedAt }) => until - addedAt,
    ) ?? 0;
  const pxPerMinute = (area.height - SHORTEST_BAR) / Math.max(longest, MIN_SCALE);
  const fullest =
    max(range(OPENS, until + 1, 5), (minute) => trafficAt(traffic, minute).waiting.filter(isHere).length) ?? 0;
  const pitch = Math.min(area.width / (fullest + 1), maxPitch);

  return (tier, time) => {
    let x = area.x;
    let path = '';
    for (const job of jobs) {
      // A bar widens or narrows over one minute, so that its neighbours slide instead of jumping.
      const share = clamp(time - job.addedAt + 1) * clamp(job.startedAt - time);
      if (share > 0 && job.tier === tier) {
        const height = Math.min(SHORTEST_BAR + Math.max(time - job.addedAt, 0) * pxPerMinute, area.height);
        path += `M${x.toFixed(1)},${area.y + area.height}v${(-height).toFixed(1)}h${(pitch * share * 0.68).toFixed(1)}v${height.toFixed(1)}z`;
      }
      x += pitch * share;
    }
    return path;
  };
}
