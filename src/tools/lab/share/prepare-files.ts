import { isEnvFile, type ProgramFile } from '#engine/runtime/index.ts';
import { code, list } from '#lib/words.ts';
import { cleanCode, findSecrets } from './secrets/code.ts';
import { Placeholders, type Removal } from './secrets/placeholders.ts';
import { cleanSettings } from './secrets/settings.ts';

export interface Omission {
  readonly file: string;
  /** Completes “The link leaves out …”. Names are between backticks. */
  readonly what: string;
}

export interface PreparedFiles {
  readonly files: readonly ProgramFile[];
  /** One for each file that was changed. */
  readonly omissions: readonly Omission[];
}

const MAX_NAMES = 6;

/** Returns copies of a program's files without the secrets that can be recognised. See docs/using/links.md. */
export function prepareFiles(originals: readonly ProgramFile[]): PreparedFiles {
  const placeholders = new Placeholders();
  const allCode = originals.flatMap((file) => (isEnvFile(file) ? [] : file.source)).join('\n');
  // Every secret is found before any code is rewritten, because one file can repeat another's.
  const read = originals.map((file) =>
    isEnvFile(file) ? cleanSettings(file.source, allCode, placeholders) : findSecrets(file, placeholders),
  );
  const cleaned = read.map((file) => ('literals' in file ? cleanCode(file, placeholders) : file));
  return {
    files: originals.map((file, index) => ({ ...file, source: cleaned[index]!.source })),
    omissions: cleaned.flatMap(({ removals }, index) =>
      removals.length > 0 ? { file: originals[index]!.name, what: describe(removals) } : [],
    ),
  };
}

function describe(removals: readonly Removal[]): string {
  const has = (wanted: Removal['kind']): boolean => removals.some(({ kind }) => kind === wanted);
  const named = (wanted: Removal['kind'], one: string, several: string): string | false => {
    const names = [...new Set(removals.flatMap(({ kind, name }) => (kind === wanted && name) || []))].map(code);
    const shown =
      names.length > MAX_NAMES + 1 ? [...names.slice(0, MAX_NAMES), `${names.length - MAX_NAMES} more`] : names;
    return names.length > 0 && `${names.length === 1 ? one : several} ${list(shown)}`;
  };
  const parts = [
    named('value', 'the secret in', 'the secrets in'),
    has('login') && 'URL logins',
    named('unused', 'the unused setting', 'the unused settings'),
    has('comment') && 'the comments',
  ].filter((part) => part !== false);
  return parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts.join('');
}
