import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { defaultRepeatStrategy } from 'bullmq';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nextSlot } from './next-slot.ts';

test('bullmq’s own strategy gives the same slot, through every change of the clocks', async () => {
  const patterns = ['0 9 * * *', '30 2 * * *', '*/30 2 * * *', '*/7 * * * *', '0 9 1 * 1', '15 0 3 * * *', '0 0 L * *'];
  const zones = ['Europe/Berlin', 'America/New_York', 'Australia/Lord_Howe', 'UTC', undefined];
  const moment = fc.integer({ min: Date.UTC(2026, 0), max: Date.UTC(2027, 0) });
  await fc.assert(
    fc.property(fc.constantFrom(...patterns), moment, fc.constantFrom(...zones), (pattern, after, tz) => {
      expect(nextSlot(pattern, after, tz)).toBe(defaultRepeatStrategy(after, { pattern, ...(tz && { tz }) }));
    }),
  );
});

test('it is the very cron-parser that bullmq asks', () => {
  const bullmq = createRequire(import.meta.resolve('bullmq'));
  const { devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(devDependencies['cron-parser']).toBe(bullmq('bullmq/package.json').dependencies['cron-parser']);
  expect(bullmq.resolve('cron-parser')).toBe(createRequire(import.meta.url).resolve('cron-parser'));
});
