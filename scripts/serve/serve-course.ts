import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { endWithNpm } from '../cli.mjs';
import { listen } from './listen.mjs';
import type { PortSetting } from './port.mjs';
import { basePathIn, site } from './site.ts';

/**
 * Serves a built site on localhost until the process is interrupted, and prints its URL.
 * @param dist the site's folder, with a trailing slash
 * @throws {Error} if the site has not been built, or the port is invalid or unavailable
 */
export async function serveCourse(dist: URL, requestedPort: string | undefined, setting: PortSetting): Promise<void> {
  const folder = fileURLToPath(dist);
  const notFoundPage = new URL('404.html', dist);
  if (!existsSync(notFoundPage))
    throw new Error(`There is no built site in ${folder}. In a clone, run "npm run build".`);

  endWithNpm();
  const { port } = await listen(requestedPort, site(folder), setting);
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(0));
  const base = basePathIn(readFileSync(notFoundPage, 'utf8'));
  console.log(`Serving the course until Ctrl-C: http://localhost:${port}${base}`);
}
