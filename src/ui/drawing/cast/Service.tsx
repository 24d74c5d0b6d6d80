import type { ReactNode } from 'react';
import { Standing, type Stance } from './Standing.tsx';
import { FACES, type Mood } from './Worker.tsx';

/** A service's size at a scale of 1, in px. */
export const SERVICE_SIZE = { width: 92, height: 60 } as const;

const CLOUD = 'M-28-2a16 16 0 0 1-2-32a22 22 0 0 1 41-13a13 13 0 0 1 19 13a16 16 0 0 1-2 32z';

/** An outside API that jobs call, which is a cloud with the worker's moods. */
export function Service({ mood, ...stance }: Stance & { readonly mood: Mood }): ReactNode {
  return (
    <Standing {...stance} className="cast-service">
      <ServiceBody mood={mood} />
    </Standing>
  );
}

/** The artwork alone, filling the parent. */
export function ServiceBody({ mood }: { readonly mood: Mood }): ReactNode {
  return (
    <svg className="cast-art" data-mood={mood} viewBox="-46 -60 92 60">
      <path className="worker-screen" d={CLOUD} />
      <path d={FACES[mood]} transform="translate(-2 12)" />
    </svg>
  );
}
