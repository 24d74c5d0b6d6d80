import type { Plugin } from 'vite';

const LAB = /\/src\/(?:tools\/lab|practice(?!\/score)|workbench(?!\/prompt)|engine\/(?:runtime|checker))\//;

/** A Vite plugin that adds the files that only the lab needs to `files`, as paths within the built site. */
export function collectLabFiles(files: Set<string>): Plugin {
  return {
    name: 'collect-lab-files',
    applyToEnvironment: ({ name }) => name === 'client',
    // In `generateBundle`, Vite has yet to delete the empty chunks that stylesheets leave behind.
    writeBundle(_options, bundle) {
      const chunks = new Map(
        Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [[file.fileName, file] as const] : [])),
      );
      const startsInLab = (name: string): boolean => {
        const chunk = chunks.get(name);
        return LAB.test((chunk?.facadeModuleId ?? chunk?.moduleIds.at(-1) ?? '').replaceAll('\\', '/'));
      };
      const course = new Set([...chunks.keys()].filter((name) => chunks.get(name)!.isEntry && !startsInLab(name)));
      // Iterating over a set also visits what is added on the way.
      for (const name of course) {
        const { imports = [], dynamicImports = [] } = chunks.get(name) ?? {};
        for (const next of imports) course.add(next);
        for (const next of dynamicImports) if (!startsInLab(next)) course.add(next);
      }
      for (const name of Object.keys(bundle)) {
        if (chunks.has(name) ? !course.has(name) : name.startsWith('_astro/lab-')) files.add(name);
      }
    },
  };
}
