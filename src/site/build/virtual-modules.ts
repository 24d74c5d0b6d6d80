import type { Plugin } from 'vite';
import { cronSlots } from '#figures/cron-or-interval/cron-slots.ts';
import { lineRuns } from '#figures/script/line-runs.ts';
import { readBullmqLua } from '#lesson/bullmq-lua.ts';

/** By how their names begin, the modules that the build computes for figures; each is told the rest of its name. */
const MODULES: Readonly<Record<string, (rest: string) => unknown>> = {
  /** What cron-parser says of the patterns of a figure. */
  'virtual:cron-slots': cronSlots,
  /** `virtual:lua-lines/promote-9.lua` says where each line of that script stands in the installed package. */
  'virtual:lua-lines/': (file) => lineRuns(readBullmqLua, file),
};

const moduleOf = (id: string): string | undefined => Object.keys(MODULES).find((name) => id.startsWith(name));

/** A Vite plugin. */
export const virtualModules: Plugin = {
  name: 'virtual-modules',
  resolveId: (id) => (moduleOf(id) === undefined ? undefined : `\0${id}`),
  load(id) {
    const name = moduleOf(id.slice(1));
    return name && `export default ${JSON.stringify(MODULES[name]!(id.slice(1 + name.length)))};`;
  },
};
