import { createServer, type RunnableDevEnvironment } from 'vite';
import { virtualModules } from '#site/build/virtual-modules.ts';
import { fingerprint } from '#tests/released/keys.ts';
import type { Opened } from '#tests/released/open-link.ts';
import type { Recording } from '#tests/released/releases.ts';
import type { Release } from './merge.ts';
import type { Recorder } from './recorder.ts';

/** Replays each link and session without a browser, to add what the page didn't show: every key, and a script's line. */
export async function addDigests({ links, sessions }: Recorder): Promise<Pick<Release, 'links' | 'sessions'>> {
  // The scenarios import Lua and virtual modules, which only Vite can load.
  const vite = await createServer({
    configFile: false,
    plugins: [virtualModules],
    resolve: { preserveSymlinks: true },
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
  });
  try {
    const { runner } = vite.environments.ssr as RunnableDevEnvironment;
    const { openLink, openSession } =
      await runner.import<typeof import('#tests/released/open-link.ts')>('/tests/released/open-link.ts');
    return {
      links: await Promise.all(links.map(async (entry) => withDigest(entry, await openLink(entry.link)))),
      sessions: await Promise.all(
        sessions.map(async (entry) => withDigest(entry, await openSession(entry.path, entry.key, entry.text))),
      ),
    };
  } finally {
    await vite.close();
  }
}

function withDigest<Shown extends Recording>({ line, ...shown }: Shown, opened: Opened): Shown & { digest: string } {
  return { ...(shown as Shown), line: line ?? opened.line, digest: fingerprint(opened.keys) };
}
