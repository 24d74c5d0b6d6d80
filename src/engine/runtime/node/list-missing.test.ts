import { expect, test } from 'vitest';
import { listMissingBuiltins } from './list-missing.ts';

const missing = listMissingBuiltins();

test('lists the members that only Node has, including nested and inherited ones', () => {
  expect(missing).toEqual(
    expect.arrayContaining(['crypto.scryptSync', 'util.types.isProxy', 'perf_hooks.performance.mark']),
  );
  for (const path of ['crypto.createHash', 'os.cpus', 'module.createRequire']) expect(missing).not.toContain(path);
});

test('gives away none of the machine’s environment variables', () => {
  expect(missing.filter((path) => path.startsWith('process.env'))).toEqual([]);
});
