import { expect, test } from 'vitest';
import { canBuildWith, isSupported } from './node.mjs';

const VERSIONS = ['', 'v20.19.0', 'v22.18.0', 'v22.19.0', 'v23.6.0', 'v23.7.0', 'v24.0.0', 'v25.9.0', 'v26.0.0'];

test('prefers a Node version that every locked package supports', () => {
  expect(VERSIONS.filter(isSupported)).toEqual(['v22.19.0', 'v24.0.0', 'v26.0.0']);
});

test('can fall back to Node 23.7 or 25, which only Vitest excludes', () => {
  expect(VERSIONS.filter(canBuildWith)).toEqual(['v22.19.0', 'v23.7.0', 'v24.0.0', 'v25.9.0', 'v26.0.0']);
});
