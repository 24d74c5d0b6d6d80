import { createServer, type RunnableDevEnvironment } from 'vite';
import { virtualModules } from '#site/build/virtual-modules.ts';
import { outcomeOf } from '#tests/released/outcome.ts';
import type { Release } from './merge.ts';
import type { Recorder } from './recorder.ts';

/** Replays each link and session without a browser, to add what the page didn't show. */
export async function addOutcomes({ links, sessions }: Recorder): Promise<Pick<Release, 'links' | 'sessions'>> {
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
      links: await Promise.all(links.map(async (entry) => ({ ...entry, ...outcomeOf(await openLink(entry.link)) }))),
      sessions: await Promise.all(
        sessions.map(async (entry) => ({
          ...entry,
          ...outcomeOf(await openSession(entry.path, entry.key, entry.text)),
        })),
      ),
    };
  } finally {
    await vite.close();
  }
}
