import type { Plugin } from 'vite';

/** A Vite plugin that adds the files that only the lab needs to `files`, as paths within the built site. */
export function collectLabFiles(files: Set<string>): Plugin {
  return {
    name: 'collect-lab-files',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle(_options, bundle) {
      const chunks = new Map(
        Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [[file.fileName, file] as const] : [])),
      );
      const startsIn = (name: string, folder: string): boolean => {
        const chunk = chunks.get(name);
        return (chunk?.facadeModuleId ?? chunk?.moduleIds.at(-1) ?? '').replaceAll('\\', '/').includes(folder);
      };
      const entries = [...chunks.keys()].filter((name) => chunks.get(name)!.isEntry);
      const course = new Set(
        entries.filter((name) => !startsIn(name, '/src/lab/ui/') && !startsIn(name, '/src/lab/build-queue/')),
      );
      // Iterating over a set also visits what is added on the way.
      for (const name of course) {
        const { imports = [], dynamicImports = [] } = chunks.get(name) ?? {};
        for (const next of imports) course.add(next);
        for (const next of dynamicImports) if (!startsIn(next, '/src/lab/')) course.add(next);
      }
      for (const name of Object.keys(bundle)) {
        if (chunks.has(name) ? !course.has(name) : name.startsWith('_astro/lab-')) files.add(name);
      }
    },
  };
}
