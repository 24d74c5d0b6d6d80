import { path } from '../node/path.ts';
import type { ProgramFile } from '../run-spec.ts';

const EXTENSION = /\.(?:[cm]?[jt]s|json)$/;

const dropExtension = (name: string): string => name.replace(EXTENSION, '');

/** Whether an import names a file instead of a package. */
export const isFileSpecifier = (specifier: string): boolean => /^(?:\.\.?(?:\/|$)|\/|file:\/\/)/.test(specifier);

/**
 * Finds the tab that an import refers to. Opened files lose their folders, and TypeScript projects write `.js` for `.ts`,
 * so an exact match is preferred but the name alone is enough.
 */
export function resolveTab(
  specifier: string,
  importer: ProgramFile,
  files: readonly ProgramFile[],
): ProgramFile | undefined {
  if (!isFileSpecifier(specifier)) return undefined;
  const wanted = path.resolve(path.dirname(importer.name), specifier.replace(/^file:\/\//, ''));
  const base = path.basename(wanted);
  const others = files.filter(
    (file) => file !== importer && (!EXTENSION.test(base) || file.name.endsWith('.json') === base.endsWith('.json')),
  );
  const find = (isMatch: (name: string) => boolean): ProgramFile | undefined =>
    others.find(({ name }) => isMatch(path.resolve(name)));
  return (
    files.find(({ name }) => path.resolve(name) === wanted) ??
    find((name) => dropExtension(name) === dropExtension(wanted)) ??
    find((name) => dropExtension(name).endsWith(`/${path.join(base, 'index')}`)) ??
    find((name) => path.basename(name) === base) ??
    find((name) => dropExtension(path.basename(name)) === dropExtension(base))
  );
}
