import { createHash } from 'node:crypto';
import { build, type Plugin, type Rolldown } from 'vite';
import { TREE_SHAKING } from './tree-shaking.ts';
import { virtualModules } from './virtual-modules.ts';

const ID = 'virtual:lab-worker';
const DEV_PATH = '/@lab-worker.js';

/**
 * A Vite plugin that provides the path of the lab's worker. The sandbox cannot import anything, so unlike Vite's own
 * workers this one is a single script on the dev server too.
 * @param plugins for the worker's own Vite build
 */
export function labWorker(plugins: Plugin[]): Plugin {
  return {
    name: 'lab-worker',
    resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
    async load(id) {
      if (id !== `\0${ID}`) return undefined;
      const { mode, config } = this.environment;
      if (mode !== 'build' || config.consumer === 'server') return `export default '${DEV_PATH}';`;
      const source = await bundleWorker(plugins);
      const fileName = `_astro/lab-worker.${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`;
      this.emitFile({ type: 'asset', fileName, source });
      return `export default '/${fileName}';`;
    },
    configureServer({ middlewares }) {
      middlewares.use((request, response, next) => {
        if (!request.url?.endsWith(DEV_PATH)) return next();
        bundleWorker(plugins).then((source) => response.setHeader('Content-Type', 'text/javascript').end(source), next);
      });
    },
  };
}

async function bundleWorker(plugins: Plugin[]): Promise<string> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [virtualModules, ...plugins],
    resolve: { preserveSymlinks: true },
    build: {
      write: false,
      rolldownOptions: {
        input: 'src/workbench/sandbox/worker.ts',
        treeshake: TREE_SHAKING,
        // Class names appear in errors and console output.
        output: { format: 'iife', strict: true, keepNames: true },
      },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code;
}
