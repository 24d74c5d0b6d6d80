import { resolve } from 'node:path';
import { runnerImport, type Plugin } from 'vite';

const ENTRY = 'virtual:prebuild-lab-runs';

const quoted = (file: string): string => JSON.stringify(resolve('src/figures', file));

/**
 * Runs the prebuilt settings of a figure's `simulation.ts`. The runtime imports virtual modules, so Vite has to load it.
 * @returns the summaries, and the source files that they depend on
 */
export async function prebuildLabRuns(figure: string, plugin: Plugin): Promise<{ runs: unknown[]; files: string[] }> {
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
