import type { ReactNode } from 'react';
import { Standing, type Stance } from './Standing.tsx';

/** A customer's size at a scale of 1, in px. */
export const CUSTOMER_SIZE = { width: 52, height: 76 } as const;

const EYES = 'M-9.6-54a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0M4.4-54a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0-5.2 0';
const FACES = {
  unhappy: 'M-6-42q6-6 12 0M-12-60l7-3M12-60l-7-3',
  hopeful: 'M-5-44q5 3 10 0',
  happy: 'M-8-46q8 9 16 0',
} as const;

export type CustomerMood = keyof typeof FACES;

/** The person who is waiting for a job. */
export function Customer({ mood, ...stance }: Stance & { readonly mood: CustomerMood }): ReactNode {
  return (
    <Standing {...stance} className="cast-customer">
      <CustomerBody mood={mood} />
    </Standing>
  );
}

/** The artwork alone, filling the parent. */
export function CustomerBody({ mood }: { readonly mood: CustomerMood }): ReactNode {
  return (
    <svg className="cast-art" data-mood={mood} viewBox="-26 -76 52 76">
      <path className="cast-machine" d="M-26 0q0-30 26-30t26 30z" />
      <circle className="cast-skin" cy={-52} r={22} />
      <path d={FACES[mood]} />
      <path className="cast-solid" d={EYES} />
    </svg>
  );
}
