#!/usr/bin/env node
// Node does not run TypeScript inside node_modules, so packing compiles scripts/package/cli.ts to lib/cli.js.
import { existsSync, readFileSync } from 'node:fs';

const root = new URL('../', import.meta.url);
const cli = new URL('lib/cli.js', root);
const { name, version, engines } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8'));
const minimumNode = engines.node.replace('>=', '');

try {
  if (process.versions.node.localeCompare(minimumNode, 'en', { numeric: true }) < 0) {
    throw new Error(`${name} needs Node ${minimumNode} or newer, but this is ${process.version}.`);
  }
  if (!existsSync(cli)) {
    throw new Error(
      `This copy of ${name} has not been built. In a clone, run "npm start". ` +
        'If you installed it from git, install it again without --ignore-scripts.',
    );
  }
  const { runCli } = await import(cli.href);
  await runCli(process.argv.slice(2), { version, dist: new URL('dist/', root) });
} catch (error) {
  console.error(error.message);
  process.exit(1);
}
