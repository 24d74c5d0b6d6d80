/** Loads what each release published and stored. See docs/compatibility.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** What a release showed for a link or a saved session. */
export interface Recording {
  /** CSS selector of the figure or tool. */
  readonly part: string;
  readonly steps: number;
  /** The current line of a script figure, if its source was showing. */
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
  /** A lab link and what running it printed. Early releases had no lab. */
  readonly lab?: { readonly link: string; readonly console: string };
  /** Links to Write the score, with the formula and the verdict that each showed. */
  readonly scoreLinks: readonly Readonly<Record<'link' | 'tab' | 'formula' | 'result', string>>[];
  readonly localStorage: Readonly<Record<string, string>> & { readonly progress: string };
  readonly sessionStorage: readonly (Recording & Readonly<Record<'path' | 'key' | 'text', string>>)[];
  /** What the capacity calculator saved in sessionStorage, and the text of each field by its label. */
  readonly sizing?: { readonly text: string; readonly fields: Readonly<Record<string, string>> };
}

const FIXTURES = new URL('fixtures/', import.meta.url);

function loadRelease(name: string): Release {
  const read = (file: string): string => readFileSync(new URL(`${name}/${file}`, FIXTURES), 'utf8');
  const has = (file: string): boolean => existsSync(new URL(`${name}/${file}`, FIXTURES));
  const routes = read('routes.txt')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(' '));
  return {
    name,
    addresses: routes.flatMap(([path = '', ...anchors]) => [path, ...anchors.map((anchor) => path + anchor)]),
    links: JSON.parse(read('links.json')),
    progressFile: read('progress.json'),
    ...(has('lab.json') && { lab: JSON.parse(read('lab.json')) }),
    scoreLinks: has('score.json') ? JSON.parse(read('score.json')) : [],
    ...JSON.parse(read('storage.json')),
  };
}

export const RELEASES: readonly Release[] = readdirSync(FIXTURES, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => loadRelease(name));

/** The localStorage items whose keys start with a prefix, each named by the rest of its key. */
export function storedUnder(prefix: string, { localStorage }: Release): [name: string, text: string][] {
  return Object.entries(localStorage)
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, text]) => [key.slice(prefix.length), text]);
}
