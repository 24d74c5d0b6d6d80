/** The record of what releases have published and stored. See docs/compatibility.md. */
import { readFileSync } from 'node:fs';

/** What a release showed for a link or a saved session. */
export interface Recording {
  /** CSS selector of the figure or tool. */
  readonly part: string;
  readonly steps: number;
  /** `key: member=score, …` for each key that was drawn. */
  readonly keys: readonly string[];
}

/** What replaying it led to, including the keys that were not drawn. */
export interface Outcome {
  /** Of every key and value. A figure that runs BullMQ or one of its scripts has `jobs` instead. */
  readonly digest?: string;
  /** The members of each list and sorted set, without their scores. */
  readonly jobs?: readonly string[];
  /** A script's inputs, and its last command or its end. */
  readonly place?: string;
}

/** What each list of the record holds, by the name of its file. */
export interface Entries {
  readonly links: Recording & Outcome & { readonly link: string };
  /** What a page saved in sessionStorage. */
  readonly sessions: Recording & Outcome & Readonly<Record<'path' | 'key' | 'text', string>>;
  /** A lab link and what running it printed. */
  readonly lab: Readonly<Record<'link' | 'console', string>>;
  /** A link to Write the score, with the formula and the verdict that it showed. */
  readonly score: Readonly<Record<'link' | 'tab' | 'formula' | 'result', string>>;
  /** What the capacity calculator saved in sessionStorage, and the text of each field by its label. */
  readonly sizing: { readonly text: string; readonly fields: Readonly<Record<string, string>> };
  /** What the first block of commands on a page saved in sessionStorage, and its texts, starting with the one shown. */
  readonly blocks: Readonly<Record<'path' | 'key' | 'text', string>> & { readonly commands: readonly string[] };
  /** The format of a release's progress, and the pages and tasks that its readers could finish. */
  readonly editions: { readonly version: number; readonly edition?: number; readonly addresses: readonly string[] };
  /** One reader's localStorage, and their downloaded progress file. */
  readonly storage: {
    readonly localStorage: Readonly<Record<string, string>> & { readonly progress: string };
    readonly progressFile: string;
  };
}

/** An entry with the first release that had it. */
export type Entry<List extends keyof Entries> = Entries[List] & { readonly release: string };

export const RECORD = new URL('fixtures/', import.meta.url);

const read = (file: string, folder: URL): string => readFileSync(new URL(file, folder), 'utf8');

export const readList = <List extends keyof Entries>(list: List, folder = RECORD): Entry<List>[] =>
  JSON.parse(read(`${list}.json`, folder));

/** The recorded commits, oldest first. */
export const readReleases = (folder = RECORD): string[] => read('releases.txt', folder).match(/\S+/g) ?? [];

/** Each path with its anchors, which start with `#`. */
export type Routes = ReadonlyMap<string, readonly string[]>;

export function readRoutes(folder = RECORD): Routes {
  const lines = read('routes.txt', folder).match(/[^\r\n]+/g) ?? [];
  return new Map(lines.map((line) => line.split(' ')).map(([path = '', ...anchors]) => [path, anchors]));
}

/** Every route, alone and with each of its anchors. */
export const listAddresses = (routes: Routes): string[] =>
  [...routes].flatMap(([path, anchors]) => [path, ...anchors.map((anchor) => path + anchor)]);

/** The sample of storage from a release that has one. */
export const storageOf = (name: string): Entry<'storage'> =>
  readList('storage').find(({ release }) => release === name)!;

/** The localStorage items whose keys start with a prefix, each named by the rest of its key. */
export function storedUnder(prefix: string, { localStorage }: Entries['storage']): [name: string, text: string][] {
  return Object.entries(localStorage)
    .filter(([key]) => key.startsWith(prefix))
    .map(([key, text]) => [key.slice(prefix.length), text]);
}
