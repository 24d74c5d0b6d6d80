import { path } from '../node/path.ts';
import type { ProgramFile } from '../run-spec.ts';

const EXTENSION = /\.(?:[cm]?[jt]s|json)$/;
const RELATIVE = /^(?:\.\.?(?:\/|$)|\/|file:\/\/)/;
/** The usual ways of naming a project's root. None of them can start the name of a package. */
const ALIAS = /^(?:@\/|[~#$]\/?|(?=src\/))/;
/** A score above any number of shared folders. */
const WHOLE_PATH = 1000;

const dropExtension = (name: string): string => name.replace(EXTENSION, '');

/** Whether an import names a file instead of a package. */
export const isFileSpecifier = (specifier: string): boolean => RELATIVE.test(specifier) || ALIAS.test(specifier);

/** How many parts two paths share at their ends. */
function countSharedParts(first: string, second: string): number {
  const [a = [], b = []] = [first, second].map((name) => name.split('/').filter(Boolean).toReversed());
  const index = a.findIndex((part, i) => part !== b[i]);
  return index === -1 ? a.length : index;
}

/**
 * The tabs that fit an import best. Opened files lose their folders, and TypeScript projects write `.js` for `.ts`,
 * so an exact match is preferred but the name alone is enough.
 */
export function matchTabs(specifier: string, importer: ProgramFile, files: readonly ProgramFile[]): ProgramFile[] {
  if (!isFileSpecifier(specifier)) return [];
  const wanted = RELATIVE.test(specifier)
    ? path.resolve(path.dirname(importer.name), specifier.replace(/^file:\/\//, ''))
    : path.resolve(specifier.replace(ALIAS, ''));
  const exact = files.filter(({ name }) => path.resolve(name) === wanted && RELATIVE.test(specifier));
  if (exact.length > 0) return exact;
  const stem = dropExtension(wanted);
  const extension = EXTENSION.exec(wanted)?.[0];
  const score = ({ name }: ProgramFile): number => {
    if (extension && name.endsWith('.json') !== (extension === '.json')) return 0;
    const own = dropExtension(path.resolve(name));
    const asFolder = own.replace(/\/index$/, '');
    if (own === stem) return WHOLE_PATH + (name.endsWith(extension ?? path.extname(importer.name)) ? 2 : 1);
    if (own === path.join(stem, 'index')) return WHOLE_PATH;
    return Math.max(countSharedParts(own, stem), countSharedParts(asFolder, stem));
  };
  const others = files.filter((file) => file !== importer);
  const best = Math.max(1, ...others.map(score));
  return others.filter((file) => score(file) === best);
}

/** The tab that an import refers to, unless several fit equally well. */
export function resolveTab(
  specifier: string,
  importer: ProgramFile,
  files: readonly ProgramFile[],
): ProgramFile | undefined {
  const tabs = matchTabs(specifier, importer, files);
  return tabs.length === 1 ? tabs[0] : undefined;
}
