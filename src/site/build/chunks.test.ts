/** A renamed module would otherwise drop out of its group without any warning. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PRELOAD_HELPER, SCRIPT_GROUPS, STYLE_GROUPS } from './chunks.ts';

const hasModule = (path) => globSync(`${path}*`).some((file) => !/\.(?:css|test\.ts)$/.test(file));
const hasStyles = (name) =>
  globSync(`src/**/${name}.{css,astro}`).some((file) => file.endsWith('.css') || readFileSync(file).includes('<style'));

test.each(Object.entries(SCRIPT_GROUPS))('every path in the %s group matches a module', (_, { paths, except = [] }) => {
  expect([...paths, ...except].filter((path) => path !== PRELOAD_HELPER && !hasModule(path))).toEqual([]);
});

test.each(Object.entries(STYLE_GROUPS))('every name in the %s group matches a stylesheet', (_, names) => {
  expect(names.filter((name) => !hasStyles(name))).toEqual([]);
});

test('Vite still has the preload helper', () => {
  const sources = globSync('node_modules/vite/dist/node/**/*.js');
  expect(sources.some((file) => readFileSync(file).includes(`vite/${PRELOAD_HELPER}`))).toBe(true);
});
