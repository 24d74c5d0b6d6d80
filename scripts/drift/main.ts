/**
 * `npm run drift -- VERSION`: what the course would have to change for another version of bullmq. Ends with 1 when there is
 * anything, with 0 when there is nothing, and with 2 when it cannot tell.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { bullmqVersion } from '#course/lesson/code/bullmq-lua.ts';
import { excerptRequests } from '#course/lesson/code/excerpt-requests.ts';
import { driftOfExcerpts, driftOfScripts, type LuaPackage } from './compare.ts';
import { findVersionMentions } from './versions.ts';
import { driftOfFacts } from './measure.ts';

const [version = ''] = process.argv.slice(2);
if (!/^[\w.-]+$/.test(version)) giveUp('Which version of bullmq? Name one: npm run drift -- latest.');

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'drift-')));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2));

console.log(`Installing bullmq ${version} in a temporary folder …`);
const bullmq = install();
const [now, then] = [luaOf('node_modules/bullmq'), luaOf(bullmq)];
const shown = globSync('content/**/*.mdx').flatMap((lesson) =>
  excerptRequests(readFileSync(lesson, 'utf8')).map((request) => ({ lesson, request })),
);
const [current, target] = [bullmqVersion(), versionIn(join(bullmq, 'package.json'))];
console.log(`Comparing scripts, ${shown.length} excerpts and version numbers: ${current} → ${target} …`);
const mentions = globSync(['README.md', '{content,docs,src}/**/*.{md,mdx,astro,ts,tsx}'])
  .filter((file) => !file.includes('.test.'))
  .flatMap((file) => findVersionMentions(file, readFileSync(file, 'utf8'), current, target));
const drift = [...driftOfScripts(now, then), ...driftOfExcerpts(now, then, shown), ...mentions];
console.log(`Found ${drift.length} so far. Running the tests against bullmq ${target}, which can take minutes …`);
drift.push(...driftOfFacts(folder, bullmq));
if (drift.length > 0) console.table(drift);
console.log(drift.length > 0 ? `${drift.length} things to change.` : 'Nothing to change.');
process.exitCode = drift.length > 0 ? 1 : 0;

/** Installs the version outside the project. @returns its folder */
function install(): string {
  const npm = spawnSync(`npm install --prefix . --no-save --ignore-scripts --loglevel=error bullmq@${version}`, {
    shell: true,
    cwd: folder,
    encoding: 'utf8',
  });
  if (/ETARGET|E404/.test(npm.stderr)) giveUp(`There is no version ${version} of bullmq.`);
  if (npm.status !== 0) giveUp(`bullmq ${version} could not be installed:\n${npm.stderr}`);
  const installed = join(folder, 'node_modules/bullmq');
  shareWith(installed);
  return installed;
}

/** What that version needs it gets from the project, as the installed one does, and takes along where it needs another version. */
function shareWith(installed: string): void {
  const packages = join(folder, 'node_modules');
  for (const file of globSync('{*,@*/*}/package.json', { cwd: packages })) {
    const name = dirname(file);
    const isShared =
      existsSync(`node_modules/${file}`) && versionIn(join(packages, file)) === versionIn(`node_modules/${file}`);
    if (name !== 'bullmq' && !isShared)
      cpSync(join(packages, name), join(installed, 'node_modules', name), { recursive: true });
  }
}

function versionIn(file: string): string {
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}

function luaOf(root: string): LuaPackage {
  const cwd = join(root, 'dist/esm/commands');
  const files = globSync('**/*.lua', { cwd });
  return { files, read: (file) => (files.includes(file) ? readFileSync(join(cwd, file), 'utf8') : undefined) };
}

function giveUp(sentence: string): never {
  console.error(sentence);
  process.exit(2);
}
