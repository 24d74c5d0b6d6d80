import { globSync } from 'node:fs';
import { moves } from '#reader/move-table.ts';

/** The address of every page that is built, as a path: `/`, `/r4/`, …, `/404.html`; but none that only leads to another or is for frames. */
export const PAGES = globSync('**/*.html', { cwd: 'dist', exclude: ['embed/**', 'lab-sandbox.html'] })
  .map((file) => `/${file.replace(/(^|\/)index\.html$/, '$1')}`)
  .filter((path) => moves.resolvePage(path) === path)
  .toSorted();
