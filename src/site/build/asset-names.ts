/**
 * Rolldown's `output` option for both of Astro's builds. Each build would name a stylesheet after its own chunk, so a
 * page could link the same one twice under two names. The lab's keep their names for `collectLabFiles`.
 */
export const ASSET_NAMES = {
  assetFileNames: ({ names: [name = ''] }: { readonly names: readonly string[] }): string =>
    name.endsWith('.css') && !name.startsWith('lab-') ? '_astro/style.[hash].css' : '_astro/[name].[hash][extname]',
};
