/** Adds what is new in a release to the record. It never changes or removes an entry. */
import { writeFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import {
  listAddresses,
  readList,
  readReleases,
  readRoutes,
  RECORD,
  type Entries,
  type Routes,
} from '#tests/released/releases.ts';

export type Release = { readonly name: string; readonly routes: Routes } & {
  readonly [List in Exclude<keyof Entries, 'editions'>]: readonly Entries[List][];
};

/** Fields whose values are a format's version, or the name of something that progress refers to. */
const NAMING_FIELD = /(?:^|\.)(?:version|edition|last|right|goals|misses|missed-questions|route|owner)$/;

/** Lists the path of every field, including those of JSON inside strings, and the value of each naming field. */
function listFields(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return [path, ...value.flatMap((item) => listFields(item, path))];
  if (typeof value === 'string' && value.startsWith('{"')) return listFields(JSON.parse(value), path);
  if (typeof value !== 'object' || value === null) return [NAMING_FIELD.test(path) ? `${path}=${String(value)}` : path];
  // A draft's id is random, and its fields depend on its owner.
  const { owner = '' } = value as { owner?: string };
  return Object.entries(value).flatMap(([key, item]) =>
    listFields(item, `${path}${owner}.${key.replace(/^lab-draft:.*/, 'lab-draft')}`),
  );
}

/** The inspector's samples differ in every build by their times, so a paste is only new if its format is. */
const describePaste = (text: string): string => [...new Set(text.match(/"version":\d+|"\w+":/g))].toSorted().join('');

function describeLink({ link, ...shown }: Entries['links']): string {
  const [, version, data] = /^\/inspect\/#(\d+)\.\d+\.([\w-]+)/.exec(link) ?? [];
  const paste = data && describePaste(inflateRawSync(Buffer.from(data, 'base64url')).toString());
  return JSON.stringify([data ? [version, paste] : link, shown]);
}

const whole = (entry: object): string[] => [JSON.stringify(entry)];

/** An entry is new if it has a trait that the rest of its list lacks. */
const TRAITS: { readonly [List in keyof Entries]: (entry: Entries[List]) => string[] } = {
  links: (entry) => [describeLink(entry)],
  sessions: (entry) => whole(entry.key.startsWith('inspected') ? { ...entry, text: describePaste(entry.text) } : entry),
  lab: whole,
  score: whole,
  sizing: whole,
  blocks: whole,
  editions: whole,
  storage: (entry) => listFields(entry, ''),
};

/** Returns a list's file, with the new entries at its end. */
function mergeList<List extends keyof Entries>(
  list: List,
  entries: readonly Entries[List][],
  name: string,
  folder: URL,
): [file: string, text: string] {
  const recorded: object[] = readList(list, folder);
  const known = new Set(
    readList(list, folder).flatMap(({ release: _release, ...entry }) =>
      TRAITS[list](entry as unknown as Entries[List]),
    ),
  );
  for (const entry of entries) {
    const size = known.size;
    for (const trait of TRAITS[list](entry)) known.add(trait);
    if (known.size > size) recorded.push({ release: name, ...entry });
  }
  // One entry to a line is easier to search and review, but a sample of storage is too long for that.
  const indent = list === 'storage' ? 2 : 0;
  return [`${list}.json`, `[\n${recorded.map((entry) => JSON.stringify(entry, null, indent)).join(',\n')}\n]`];
}

function mergeRoutes(added: Routes, folder: URL): string {
  const routes = new Map(readRoutes(folder));
  for (const [path, anchors] of added) routes.set(path, [...new Set([...(routes.get(path) ?? []), ...anchors])]);
  return [...routes]
    .map(([path, anchors]) => [path, ...anchors].join(' '))
    .toSorted()
    .join('\n');
}

/** Matches a page or a task that could be a stop on a route through the course. */
const STOP = /^\/(?!embed\/|field-notes\/)(?:[^#]*\/)?$|^\/(?:build|on-call)\/#/;

/** Does nothing if the release is already recorded. */
export function addRelease({ name, routes, ...lists }: Release, folder = RECORD): void {
  const releases = readReleases(folder);
  if (releases.includes(name)) return;
  const addresses = listAddresses(routes).filter((address) => STOP.test(address));
  const editions = lists.storage.map(({ localStorage }) => {
    const { version, edition } = JSON.parse(localStorage.progress) as Entries['editions'];
    return { version, ...(edition && { edition }), addresses: addresses.toSorted() };
  });
  const all = { ...lists, editions };
  const files = [
    ...(Object.keys(TRAITS) as (keyof Entries)[]).map((list) => mergeList(list, all[list], name, folder)),
    ['routes.txt', mergeRoutes(routes, folder)],
    ['releases.txt', [...releases, name].join('\n')],
  ] as const;
  for (const [file, text] of files) writeFileSync(new URL(file, folder), `${text}\n`);
}
