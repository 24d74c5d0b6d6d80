import { expect, test } from 'vitest';
import { TrackedClock } from './tracked-clock.ts';

const createMethod = () => Object.assign(() => {}, { hadOwnProperty: true });

test('keeps the flags that tell a fake clock to restore the real timers', () => {
  const { fake } = new TrackedClock({ setTimeout: createMethod(), clearTimeout: createMethod() });
  expect([fake.setTimeout.hadOwnProperty, fake.clearTimeout.hadOwnProperty]).toEqual([true, true]);
});
