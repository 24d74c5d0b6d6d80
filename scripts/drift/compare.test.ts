import { expect, test } from 'vitest';
import { driftOfExcerpts, driftOfScripts, type LuaPackage } from './compare.ts';

const luaPackage = (texts: Readonly<Record<string, string>>): LuaPackage => ({
  files: Object.keys(texts),
  read: (file) => texts[file],
});

const TAKE = '--[[\n  KEYS[1] wait key\n  KEYS[2]  active key\n]]\nlocal job = pop(KEYS[1])\nreturn job';
const NOW = luaPackage({
  'take-2.lua': `--- @include "includes/pop"\n${TAKE}`,
  'drop-1.lua': 'return 1',
  'includes/pop.lua': 'local function pop(key)\n  return redis.call("ZPOPMIN", key)[1]\nend',
});
const POP = { lesson: 'zpopmin', request: { script: 'take-2', function: 'pop' } };
const JOB = { lesson: 'take', request: { script: 'take-2', from: 'local job' } };

const changed = (texts: Readonly<Record<string, string>>): LuaPackage =>
  luaPackage({ ...Object.fromEntries(NOW.files.map((file) => [file, NOW.read(file)!])), ...texts });

test('the same package has no drift', () => {
  expect([...driftOfScripts(NOW, NOW), ...driftOfExcerpts(NOW, NOW, [POP, JOB])]).toEqual([]);
});

test('scripts that are new, gone, with more KEYS or with others are named', () => {
  expect(driftOfScripts(NOW, luaPackage({ 'take-3.lua': TAKE, 'peek-1.lua': '' }))).toEqual([
    { kind: 'script', where: 'drop', change: 'gone' },
    { kind: 'script', where: 'peek', change: 'new, with 1 KEYS' },
    { kind: 'script', where: 'take', change: '3 KEYS, not 2' },
  ]);
  const swapped = luaPackage({ 'take-2.lua': '--[[\n KEYS[1] wait key\n KEYS[2] paused key\n]]', 'drop-1.lua': '' });
  const before = luaPackage({ 'take-2.lua': TAKE, 'drop-1.lua': 'return 1' });
  expect(driftOfScripts(before, swapped)).toEqual([
    { kind: 'script', where: 'take', change: 'other KEYS: KEYS[2] paused key' },
  ]);
});

test('an excerpt is named when its lines moved, its text changed, or it is no longer there', () => {
  const moved = changed({ 'take-2.lua': `\n${NOW.read('take-2.lua')}` });
  expect(driftOfExcerpts(NOW, moved, [POP, JOB])).toEqual([
    { kind: 'excerpt', where: 'take', change: 'take-2.lua:6–6 is now take-2.lua:7–7' },
  ]);
  const rewritten = changed({ 'includes/pop.lua': 'local function pop(key)\n  return nil\nend' });
  expect(driftOfExcerpts(NOW, rewritten, [POP, JOB])).toEqual([
    { kind: 'excerpt', where: 'zpopmin', change: 'includes/pop.lua:1–3 has another text' },
  ]);
  expect(driftOfExcerpts(NOW, luaPackage({}), [JOB])).toEqual([
    { kind: 'excerpt', where: 'take', change: 'bullmq has no take-2.lua' },
  ]);
});
