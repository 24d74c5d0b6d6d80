import { DAY } from '#lib/time.ts';
import { MAX_PRIORITY } from '#engine/queue/index.ts';
import type { Field } from '../walkthrough.ts';
import { NOW } from '../run-script.ts';

/** Inputs for the reader’s job, `yours`. */

export function priority(first: number, min = 0): Field {
  return { label: 'Priority of job “yours”', min, max: MAX_PRIORITY, first };
}

export function delay(first: number): Field {
  return { label: 'Delay of job “yours” (ms)', min: 0, max: DAY, first };
}

export function timestamp(first = NOW): Field {
  return { label: 'Added at (Unix ms)', min: NOW - DAY, max: NOW + DAY, first };
}
