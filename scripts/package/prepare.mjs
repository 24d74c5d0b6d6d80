// @ts-check
/**
 * npm's `prepare` script: builds the `dist/` and `lib/` that the package ships.
 *
 * `prepack` would be the natural hook, but an install from git only runs `prepare`. That also runs after a plain
 * `npm ci`, where a build is unwanted. npm sets `npm_package_resolved` only when it packs this folder or installs it
 * as a dependency, which tells the cases apart.
 */
import { spawnSync } from 'node:child_process';
import { exitWith } from '../cli.mjs';

/** The build may run `npm ci`, which must neither start a second build nor inherit the outer command's mode. */
const OUTER_SETTINGS = /^npm_(?:package_resolved|config_(?:dry_run|global|location|json|package_lock(?:_only)?))$/i;

if (process.env.npm_package_resolved) {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OUTER_SETTINGS.test(name)));
  // Log to stderr, because scripts read the tarball's name from the stdout of `npm pack`.
  const { status } = spawnSync('npm run build', {
    shell: true,
    env: { ...env, COMPRESSION: 'best' },
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) exitWith({ message: 'The site failed to build, so the package was not created.' });

  // In a fresh clone, Vite is not installed until the build has run.
  const { bundleCli } = await import('./bundle.mjs');
  await bundleCli('lib');
}
