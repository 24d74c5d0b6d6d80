import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS, type RunSpec } from '#engine/runtime/run-spec.ts';
import { withFileChange, withoutFile } from './edit-spec.ts';

const SPEC: RunSpec = {
  ...DEFAULT_SETTINGS,
  files: [
    { name: 'producer.js', source: '' },
    { name: 'worker.js', source: '' },
  ],
  faults: [
    { kind: 'kill', process: 'worker.js', at: 1000 },
    { kind: 'freeze', process: 'producer.js', at: 2000, ms: 500 },
    { kind: 'start', process: 'worker.js', at: 3000 },
  ],
};

test('faults follow a renamed file', () => {
  const { files, faults } = withFileChange(SPEC, 'worker.js', { name: 'mailer.js' });
  expect(files.map(({ name }) => name)).toEqual(['producer.js', 'mailer.js']);
  expect(faults.map(({ process }) => process)).toEqual(['mailer.js', 'producer.js', 'mailer.js']);
});

test('editing a file’s code leaves its faults unchanged', () => {
  expect(withFileChange(SPEC, 'worker.js', { source: 'work();' }).faults).toEqual(SPEC.faults);
});

test('removing a file removes only its own faults', () => {
  expect(withoutFile(SPEC, 'worker.js')).toEqual({ ...SPEC, files: [SPEC.files[0]], faults: [SPEC.faults[1]] });
});
