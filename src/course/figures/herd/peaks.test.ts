import { expect, test } from 'vitest';
import { peaksOf } from './peaks.ts';
import { CAPACITY, simulateService } from './service.ts';

test.each([0, 0.3, 0.5, 0.7, 1])(
  'with jitter %d, a bar exceeds the capacity exactly when there is a crash',
  (jitter) => {
    const { loads, crashes } = simulateService({ delay: 1000, jitter }, 1);
    expect(peaksOf(loads).some(([, jobs]) => jobs > CAPACITY)).toBe(crashes.length > 0);
  },
);
