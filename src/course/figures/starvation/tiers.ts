import type { Tone } from '#ui/drawing/index.ts';
import type { Tier } from './traffic.ts';

interface TierLook {
  readonly name: string;
  readonly tone: Tone;
  /** Only low-priority jobs are solid, so that colour is not the only difference. */
  readonly fill: 'tint' | 'solid';
}

export const TIER_LOOKS: Readonly<Record<Tier, TierLook>> = {
  high: { name: 'High', tone: 'priority', fill: 'tint' },
  low: { name: 'Low', tone: 'muted', fill: 'solid' },
};
