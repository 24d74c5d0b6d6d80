import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from './run-spec.ts';
import { run } from './run.ts';

const HARNESS = `import { inject, watch } from 'lab:supervisor';
watch(({ words }) => words[0] === 'set' && inject('kill', 'app.js'));
setTimeout(() => {}, 500);`;

test.each([
  ['in a nested function', "async function save() {\nawait redis.set('a', 1);\n}\nawait save();"],
  ['whose argument comes from a helper', "const key = () => 'a';\nawait redis.set(key(), 1);"],
  ['in a branch without braces', "if (await redis.get('a')) redis.quit();\nelse await redis.set('a', 1);"],
  ['that is returned', "async function save() {\nawait redis.get('a');\nreturn redis.set('a', 1);\n}\nawait save();"],
  ['after an await that resolves immediately', "await null;\nawait redis.set('a', 1);"],
])('a kill records the line of a command %s', async (_, code) => {
  const source = `import { Redis } from 'ioredis';\nconst redis = new Redis();\n${code}\nredis.quit();`;
  const files = [
    { name: 'harness.js', source: HARNESS },
    { name: 'app.js', source },
  ];
  const { injectedFaults } = await run({ ...DEFAULT_SETTINGS, files, duration: 1000 });
  const line = source.split('\n').findIndex((text) => text.includes('redis.set')) + 1;
  expect(injectedFaults).toMatchObject([{ kind: 'kill', line }]);
});
