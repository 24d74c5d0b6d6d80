import { expect, test } from 'vitest';
import { run } from '#engine/runtime/run.ts';
import { INCIDENT_DETAILS } from '../incidents/catalogue.ts';
import { recordScene } from '../scene.ts';
import { pictureKeys } from '#workbench/prompt/pictures.ts';
import { listKeys } from './key-guide.ts';
import { ReadOnlyCli } from './read-only-cli.ts';

test('lists the queue’s own keys before its jobs and their locks', { timeout: 30_000 }, async () => {
  const scene = await recordScene(INCIDENT_DETAILS.get('express-parcels')!, run);
  const { pictures } = pictureKeys(new ReadOnlyCli(scene).redis);
  const suffixes = listKeys(pictures, scene.queue).map(({ suffix }) => suffix);
  const firstJob = suffixes.indexOf('P-101');
  expect(suffixes.slice(0, 5)).toEqual(['wait', 'prioritized', 'active', 'completed', 'events']);
  expect(suffixes.slice(0, firstJob)).toContain('meta');
  expect(suffixes.slice(firstJob)).toEqual(suffixes.filter((suffix) => suffix.startsWith('P-')).toSorted());
});
