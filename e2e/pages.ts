import { globSync } from 'node:fs';
import { moves } from '#progress/move-table.ts';

/** The path of every built page, such as `/r4/` or `/404.html`, except redirects and pages meant for frames. */
export const PAGES = globSync('**/*.html', { cwd: 'dist', exclude: ['embed/**', 'lab-sandbox.html'] })
  .map((file) => `/${file.replace(/(^|\/)index\.html$/, '$1')}`)
  .filter((path) => moves.resolvePage(path) === path)
  .toSorted();

/** The pages that open with the code editor. They are heavier, and are cached on first use. */
export const EDITOR_PAGES = ['/build/', '/lab/'];
