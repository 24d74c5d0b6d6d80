/** Installs `dist/testing.tgz` in fresh projects and runs the scenarios in each. `REPEATS` defaults to 1. */
import { execSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const PROJECTS = {
  oldest: 'bullmq@4 ioredis@5 jest@29 vitest@4',
  middle: 'bullmq@5 ioredis@5 jest@30 vitest@4 @nestjs/{bullmq,common,core,testing}@11 reflect-metadata rxjs',
  newest: 'bullmq@6 ioredis@6 jest@30 vitest@5 typescript@7 @types/node@26',
};
const README_JEST = 'REDIS_URL=redis://redis.invalid npx jest --runInBand --config readme/jest.config.js';
const COMMANDS = [
  'npx vitest run .vitest.',
  'npx jest --runInBand jest.spec',
  'npx jest --runInBand --forceExit no-teardown',
  `${README_JEST} --testRegex check.js`,
  `${README_JEST} --testRegex force-exit.js --forceExit`,
  'node --test real.test.cjs',
];
const README = readFileSync('src/engine/testing/README.md', 'utf8');
const [JEST_CONFIG] = /^\/\/ jest\.config\.js[^]*?(?=^```)/m.exec(README)!;
const [JEST_SETUP] = /^\/\/ test\/setup\.js, for Jest[^]*?(?=^```)/m.exec(README)!;

for (const [name, packages] of Object.entries(PROJECTS)) {
  // Outside the repository, so that nothing resolves to its node_modules.
  const cwd = join(process.env.TMPDIR ?? '/tmp', 'testing-package', name);
  const run = (command: string) => execSync(command, { cwd, stdio: 'inherit', shell: 'bash', timeout: 600_000 });
  mkdirSync(cwd, { recursive: true });
  if (!existsSync(join(cwd, 'package.json'))) writeFileSync(join(cwd, 'package.json'), '{ "private": true }');
  cpSync('tests/consumers/project', cwd, { recursive: true });
  cpSync('tests/consumers/scenarios.cjs', join(cwd, 'scenarios.cjs'));
  writeFileSync(join(cwd, 'readme/jest.config.js'), JEST_CONFIG);
  writeFileSync(join(cwd, 'readme/test/setup.js'), JEST_SETUP);
  cpSync('dist/testing.tgz', join(cwd, 'testing.tgz'));
  run(`npm install --save-dev ./testing.tgz ${packages}`);
  for (const command of COMMANDS) run(command);
  if (packages.includes('@nestjs')) run('npx jest nest');
  if (packages.includes('typescript'))
    run('cp types.mts types.cts && npx tsc --noEmit --strict --module nodenext --types node types.mts types.cts');
}
