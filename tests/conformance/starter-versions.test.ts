import { expect, test } from 'vitest';
import starter from '../../examples/starter/package.json' with { type: 'json' };
import course from '../../package.json' with { type: 'json' };

test('the starter depends on the versions that its tests run with here', () => {
  expect(course.devDependencies).toMatchObject(starter.dependencies);
});
