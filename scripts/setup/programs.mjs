// @ts-check
/** Locates the external programs that the tests use. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { onPath } from './path.mjs';
import { TOOLCHAIN } from './toolchain.mjs';

export { onPath };
export const CONDA_REDIS = join(TOOLCHAIN, 'redis-server/bin/redis-server');

/** Keyed by Debian package name, if there is one: the overriding variable, and candidates in order of preference. */
const PROGRAMS = {
  chromium: {
    variable: 'CHROMIUM',
    names: [
      // It has no window, and so takes two thirds of the time.
      'chromium-headless-shell',
      'chromium',
      'google-chrome',
      'chromium-browser',
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
    ],
  },
  'redis-server': {
    variable: 'REDIS_SERVER',
    names: [CONDA_REDIS, 'redis-server', 'valkey-server', join(TOOLCHAIN, 'apt/redis-server')],
  },
  'firefox-esr': {
    variable: 'FIREFOX',
    names: ['firefox-esr', 'firefox', '/Applications/Firefox.app/Contents/MacOS/firefox'],
  },
  'webkit2gtk-driver': { variable: 'WEBKIT_DRIVER', names: ['WebKitWebDriver'] },
  xvfb: { variable: 'XVFB', names: ['Xvfb'] },
  nginx: { variable: 'NGINX', names: ['nginx', '/usr/sbin/nginx', join(TOOLCHAIN, 'apt/usr/sbin/nginx')] },
};

/**
 * Programs whose tests are skipped when they are unavailable.
 * @type {Readonly<Record<string, readonly (keyof typeof PROGRAMS)[]>>}
 */
export const OPTIONAL = { Firefox: ['firefox-esr'], WebKit: ['webkit2gtk-driver', 'xvfb'], nginx: ['nginx'] };

/** @typedef {keyof typeof PROGRAMS} Program */

/**
 * The absolute path of a program, or undefined when the machine does not have it.
 * @param {Program} program
 * @returns {string | undefined}
 * @throws {Error} when the program's variable (CHROMIUM, REDIS_SERVER) names something that cannot be run
 */
export function findProgram(program) {
  const { variable, names } = PROGRAMS[program];
  const chosen = process.env[variable];
  if (!chosen)
    return names.map(onPath).find(Boolean) ?? (program === 'chromium' ? findPlaywrightChromium() : undefined);
  const path = onPath(chosen);
  if (!path) throw new Error(`${variable}=${chosen} is not a program that can be run.`);
  return path;
}

/** The Chromium that `npx playwright install` has put into its cache, if it has. */
function findPlaywrightChromium() {
  try {
    const path = createRequire(import.meta.url)('playwright-core').chromium.executablePath();
    return onPath(path);
  } catch {
    return undefined;
  }
}
