/** Loads what each release published and stored. See docs/compatibility.md. */
import { readdirSync, readFileSync } from 'node:fs';

/** What a release showed for a link or a saved session. */
export interface Recording {
  /** CSS selector of the figure or tool. */
  readonly part: string;
  readonly steps: number;
  /** The current line of a script figure. */
  readonly line?: string;
  /** `key: member=score, …` for each key that was drawn. */
  readonly keys: readonly string[];
}

export interface Release {
  readonly name: string;
  /** Every route, alone and with each of its anchors. */
  readonly addresses: readonly string[];
  readonly links: readonly (Recording & { readonly link: string })[];
  readonly progressFile: string;
  readonly localStorage: { readonly progress: string; readonly 'starlight-theme': string };
  readonly sessionStorage: readonly (Recording & Readonly<Record<'path' | 'key' | 'text', string>>)[];
}

const FIXTURES = new URL('fixtures/', import.meta.url);

function loadRelease(name: string): Release {
  const read = (file: string): string => readFileSync(new URL(`${name}/${file}`, FIXTURES), 'utf8');
  const routes = read('routes.txt')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(' '));
  return {
    name,
    addresses: routes.flatMap(([path = '', ...anchors]) => [path, ...anchors.map((anchor) => path + anchor)]),
    links: JSON.parse(read('links.json')),
    progressFile: read('progress.json'),
    ...JSON.parse(read('storage.json')),
  };
}

export const RELEASES: readonly Release[] = readdirSync(FIXTURES, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => loadRelease(name));
