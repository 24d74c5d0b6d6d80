import { isEnvFile, type ProgramFile } from '#engine/runtime/index.ts';
import { code, count, list } from '#lib/words.ts';
import { cleanCode, scanCode } from './secrets/code.ts';
import type { Cleaned, Removal } from './secrets/placeholders.ts';
import { cleanSettings, findUsedSettings } from './secrets/settings.ts';
import { TextCleaner } from './secrets/text.ts';

export interface Omission {
  readonly file: string;
  /** Completes “The link leaves out …”. Names are between backticks. */
  readonly what: string;
  /** False if only comments were left out. */
  readonly canChangeRun: boolean;
}

export interface PreparedFiles {
  readonly files: readonly ProgramFile[];
  /** One for each file that was changed. */
  readonly omissions: readonly Omission[];
}

const MAX_NAMES = 6;

/** Returns copies of a program's files without the secrets that can be recognised. See docs/using/links.md. */
export function prepareFiles(originals: readonly ProgramFile[]): PreparedFiles {
  const cleaner = new TextCleaner();
  const isUsed = findUsedSettings(originals.flatMap((file) => (isEnvFile(file) ? [] : file.source)).join('\n'));
  const scanned = originals.map((file) => (isEnvFile(file) ? file.source : scanCode(file, cleaner)));
  const clean = (): Cleaned[] =>
    scanned.map((file) => (typeof file === 'string' ? cleanSettings(file, isUsed, cleaner) : cleanCode(file, cleaner)));
  const known = cleaner.placeholders.size;
  let cleaned = clean();
  // Cleaning finds more secrets, and the text before them may have had copies.
  if (cleaner.placeholders.size > known) cleaned = clean();
  return {
    files: originals.map((file, index) => ({ ...file, source: cleaned[index]!.source })),
    omissions: cleaned.flatMap(({ removals }, index) =>
      removals.length > 0
        ? { file: originals[index]!.name, what: describe(removals), canChangeRun: removals.some(isNotComment) }
        : [],
    ),
  };
}

const isNotComment = ({ kind }: Removal): boolean => kind !== 'comment' && kind !== 'suspect-comment';

function describe(removals: readonly Removal[]): string {
  const has = (wanted: Removal['kind']): boolean => removals.some(({ kind }) => kind === wanted);
  const named = (wanted: Removal['kind'], one: string, several: string): string | false => {
    const names = [...new Set(removals.flatMap(({ kind, name }) => (kind === wanted && name) || []))].map(code);
    const shown =
      names.length > MAX_NAMES + 1 ? [...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`] : names;
    return names.length > 0 && `${names.length === 1 ? one : several} ${list(shown)}`;
  };
  const keys = new Set(removals.flatMap(({ kind, name }) => (kind === 'key' ? name : []))).size;
  const parts = [
    named('value', 'the secret in', 'the secrets in'),
    keys > 0 && (keys === 1 ? 'a value that looks like a key' : `${count(keys, 'value')} that look like keys`),
    has('copy') && 'copies of secrets that were found elsewhere',
    has('login') && 'URL logins',
    named('unused', 'the unused setting', 'the unused settings'),
    has('comment') && 'the comments',
    has('suspect-comment') && 'comments that look like credentials',
  ].filter((part) => part !== false);
  return parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts.join('');
}
