import { expect, test } from 'vitest';
import { canBuildWith } from './node.mjs';

test('accepts only Node versions that can build the site', () => {
  const versions = ['', 'v20.19.0', 'v22.18.0', 'v22.19.0', 'v23.5.0', 'v24.0.0'];
  expect(versions.filter(canBuildWith)).toEqual(['v22.19.0', 'v24.0.0']);
});
