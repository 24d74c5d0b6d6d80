import { memo, type ReactNode } from 'react';
import { Standing, type Stance } from './Standing.tsx';

/** The worker's size at a scale of 1, in px. */
export const WORKER_SIZE = { width: 72, height: 70 } as const;

const PINS = 'M-14-68v6M0-68v6M14-68v6M-34-48h5M-34-36h5M-34-24h5M29-48h5M29-36h5M29-24h5M-12-8v6h6M12-8v6h6';
const SNORE = 'M33-70h7l-7 8h7M44-81h9l-9 10h9';
export const FACES = {
  awake: 'M-7-44v7M11-44v7M-4-29q6 5 12 0',
  asleep: 'M-15-39q5 5 10 0M5-39q5 5 10 0M-2-28h4',
  reading: 'M-15-40a6 6 0 1 0 12 0a6 6 0 1 0-12 0M3-40a6 6 0 1 0 12 0a6 6 0 1 0-12 0M-8-42h1M10-42h1M-3-27h6',
  busy: 'M-13-44l7 4-7 4M13-44l-7 4 7 4M-5-28h10',
  worried: 'M-14-46l8-3M14-46l-8-3M-8-41v4M8-41v4M-8-27q4-5 8 0t8 0',
  crashed: 'M-14-45l9 9m0-9l-9 9M5-45l9 9m0-9l-9 9M-7-25q7-6 14 0',
} as const;

export type Mood = keyof typeof FACES;

/** The worker, which is a chip with a face. Its name and status are labels of their own. */
export const Worker = memo(function Worker({ mood, ...stance }: Stance & { readonly mood: Mood }): ReactNode {
  return (
    <Standing {...stance} className="cast-worker">
      <WorkerBody mood={mood} />
    </Standing>
  );
});

/** The artwork alone, filling the parent. */
export function WorkerBody({ mood }: { readonly mood: Mood }): ReactNode {
  return (
    <svg className="cast-art" data-mood={mood} viewBox="-36 -70 72 70">
      <path className="worker-pins" d={PINS} />
      <rect className="cast-machine" x={-29} y={-63} width={58} height={55} rx={12} />
      <rect className="worker-screen" x={-22} y={-55} width={44} height={38} rx={7} />
      <path d={FACES[mood]} />
      {mood === 'asleep' && <path className="worker-snore" d={SNORE} />}
    </svg>
  );
}
