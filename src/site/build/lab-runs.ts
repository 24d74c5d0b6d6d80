import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { runnerImport, type Plugin } from 'vite';

const ENTRY = 'virtual:prebuild-lab-runs';

const quoted = (file: string): string => JSON.stringify(resolve('src/course/figures', file));

interface LabRuns {
  readonly runs: unknown[];
  /** The source files that the runs depend on. */
  readonly files: string[];
}

const CACHE = '.astro/lab-runs';

function hashFiles(files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of [
    'package-lock.json',
    'node_modules/bullmq/package.json',
    'src/site/build/bundle-libraries.ts',
    ...files,
  ])
    hash.update(existsSync(file) ? readFileSync(file) : file);
  return hash.digest('hex');
}

/** The summaries of a figure's prebuilt settings. They take seconds to compute, so they are cached until a source changes. */
export async function prebuildLabRuns(figure: string, plugin: Plugin): Promise<LabRuns> {
  const file = `${CACHE}/${figure}.json`;
  const cached = existsSync(file) && (JSON.parse(readFileSync(file, 'utf8')) as LabRuns & { hash: string });
  if (cached && cached.hash === hashFiles(cached.files)) return cached;
  const result = await runSimulation(figure, plugin);
  mkdirSync(CACHE, { recursive: true });
  // A rename is atomic, so a parallel build never reads half a file.
  writeFileSync(`${file}.${process.pid}`, JSON.stringify({ ...result, hash: hashFiles(result.files) }));
  renameSync(`${file}.${process.pid}`, file);
  return result;
}

/** The lab's runtime imports virtual modules, so Vite has to load it. */
async function runSimulation(figure: string, plugin: Plugin): Promise<LabRuns> {
  const source = `
    import { simulate } from ${quoted('shared/scenarios/lab-simulation.ts')};
    import { simulation } from ${quoted(`${figure}/simulation.ts`)};
    export const runs = await Promise.all(simulation.prebuilt.map((settings) => simulate(simulation, settings)));`;
  const entry: Plugin = {
    name: 'prebuild-lab-runs',
    resolveId: (id) => (id === ENTRY ? `\0${ENTRY}` : undefined),
    load: (id) => (id === `\0${ENTRY}` ? source : undefined),
  };
  const { module, dependencies } = await runnerImport<{ runs: unknown[] }>(ENTRY, {
    plugins: [entry, plugin],
    resolve: { preserveSymlinks: true },
  });
  return { runs: module.runs, files: dependencies };
}
