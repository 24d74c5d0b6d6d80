import type { Plugin } from 'vite';
import { cronSlots } from '#course/figures/cron-or-interval/cron-slots.ts';
import { lineRuns } from '#course/figures/script/line-runs.ts';
// oxlint-disable-next-line no-restricted-imports -- the entry point that runs programs needs these virtual modules
import { listMissingBuiltins } from '#engine/runtime/node/list-missing.ts';
import { readBullmqApi } from '#workbench/analysis/read-api.ts';
import { bundleLibraries } from './bundle-libraries.ts';
import { readBullmqLua } from '#course/lesson/code/bullmq-lua.ts';
import { prebuildLabRuns } from './lab-runs.ts';

/** Data modules computed at build time, by id prefix. Each loader receives the rest of the id. */
const MODULES: Readonly<Record<string, (rest: string, watchFile: (file: string) => void) => unknown>> = {
  /** BullMQ's options and methods, for the editor and the option checks. */
  'virtual:bullmq-api': readBullmqApi,
  /** The run times of the figure's cron patterns. */
  'virtual:cron-slots': cronSlots,
  /** The source text of bullmq and ioredis, for the lab. */
  'virtual:lab-libraries': () => bundleLibraries().source,
  /** The parts of Node's modules that the lab lacks. */
  'virtual:lab-missing': listMissingBuiltins,
  /** `virtual:lab-runs/NAME` has the prebuilt BullMQ runs of that figure. */
  'virtual:lab-runs/': async (figure, watchFile) => {
    const { runs, files } = await prebuildLabRuns(figure);
    for (const file of files) watchFile(file);
    return runs;
  },
  /** `virtual:lua-lines/promote-9.lua` maps each line of that script to its source file in BullMQ. */
  'virtual:lua-lines/': (file) => lineRuns(readBullmqLua, file),
};

const moduleOf = (id: string): string | undefined => Object.keys(MODULES).find((name) => id.startsWith(name));

/** A Vite plugin. */
export const virtualModules: Plugin = {
  name: 'virtual-modules',
  resolveId: (id) => (moduleOf(id) === undefined ? undefined : `\0${id}`),
  async load(id) {
    const name = moduleOf(id.slice(1));
    if (!name) return undefined;
    const data = await MODULES[name]!(id.slice(1 + name.length), (file) => this.addWatchFile(file));
    return `export default ${JSON.stringify(data)};`;
  },
};
