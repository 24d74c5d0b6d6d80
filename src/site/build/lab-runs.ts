/** Runs the BullMQ programs behind figures at build time, so that a lesson need not download the lab. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build, type Plugin } from 'esbuild';
import { bundleLibraries } from './bundle-libraries.ts';

const FIGURES = 'src/course/figures';
const CACHE = '.astro/lab-runs';

interface LabRuns {
  readonly runs: unknown[];
  /** The figures' source files that the runs depend on. */
  readonly files: string[];
}

/** Runs that have started, keyed by cache file, so that none starts twice. */
const started = new Map<string, Promise<unknown[]>>();

const labLibraries: Plugin = {
  name: 'lab-libraries',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^virtual:lab-libraries$/ }, ({ path }) => ({ path, namespace: 'virtual' }));
    onLoad({ filter: /./, namespace: 'virtual' }, () => ({ contents: bundleLibraries().source, loader: 'text' }));
  },
};

/** The summaries of a figure's prebuilt settings. They take seconds to compute, so they are cached until a source changes. */
export async function prebuildLabRuns(figure: string): Promise<LabRuns> {
  const { code, files } = await bundleSimulation(figure);
  const hash = createHash('sha256').update(code).update(readFileSync('package-lock.json')).digest('hex');
  const file = `${CACHE}/${figure}-${hash.slice(0, 16)}.json`;
  if (!started.has(file)) started.set(file, readOrRun(file, code));
  return { runs: await started.get(file)!, files };
}

/** Starts every figure's runs on other threads, so that they overlap with the rest of the build. */
export function startLabRuns(): void {
  // An error is reported when the figure imports its runs.
  for (const file of globSync('*/simulation.ts', { cwd: FIGURES })) prebuildLabRuns(dirname(file)).catch(() => {});
}

async function readOrRun(file: string, code: string): Promise<unknown[]> {
  if (!existsSync(file)) {
    const [runs] = await once(new Worker(code, { eval: true }), 'message');
    mkdirSync(CACHE, { recursive: true });
    // A rename is atomic, so a parallel build never reads half a file.
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(runs));
    renameSync(`${file}.${process.pid}`, file);
  }
  return JSON.parse(readFileSync(file, 'utf8')) as unknown[];
}

/** A script for a worker thread, which posts the summaries. */
async function bundleSimulation(figure: string): Promise<{ code: string; files: string[] }> {
  const contents = `
    import { parentPort } from 'node:worker_threads';
    import { simulate } from './shared/scenarios/lab-simulation.ts';
    import { simulation } from './${figure}/simulation.ts';
    Promise.all(simulation.prebuilt.map((settings) => simulate(simulation, settings)))
      .then((runs) => parentPort.postMessage(runs));`;
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: FIGURES },
    bundle: true,
    platform: 'node',
    preserveSymlinks: true,
    packages: 'external',
    external: ['#workbench/*'],
    define: { 'import.meta.env.SSR': 'true' },
    banner: { js: "'use strict';" },
    plugins: [labLibraries],
    metafile: true,
    write: false,
    logLevel: 'error',
  });
  const files = Object.keys(metafile.inputs).filter((file) => file.startsWith(FIGURES) && existsSync(file));
  return { code: outputFiles[0]!.text, files: files.map((file) => resolve(file)) };
}
