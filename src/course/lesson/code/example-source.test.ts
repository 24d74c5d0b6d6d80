import { expect, test } from 'vitest';
import { parseExample } from './example-source.ts';

test('joins and dedents the marked regions, and strips the markers from the program', () => {
  const source = '// #region shown\na();\n// #endregion\n{\n  // #region shown\n  b();\n  // #endregion\n}\n';
  expect(parseExample('x', source)).toEqual({
    excerpt: 'a();\n\n// …\n\nb();',
    program: 'a();\n{\n  b();\n}\n',
    recipe: '',
  });
});

test('keeps a recipe apart from the demo', () => {
  const source = '// #region recipe\nfunction a() {}\n// #endregion\n// #region shown\na();\n// #endregion\n';
  expect(parseExample('x', source)).toEqual({
    excerpt: 'a();',
    program: 'function a() {}\na();\n',
    recipe: 'function a() {}',
  });
});

test('rejects an example without a region', () => {
  expect(() => parseExample('x', 'a();\n')).toThrow('examples/x.js');
});
