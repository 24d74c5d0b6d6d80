import { hasCredential } from '#engine/diagnosis/index.ts';
import { isReadByRuntime, listAssignments, type Assignment } from '#engine/runtime/index.ts';
import { replaceLogins } from '#lib/url-login.ts';
import { code, list } from '#lib/words.ts';
import { withoutStandIns } from './markers.ts';
import type { Cleaned, Write } from './placeholders.ts';
import { isChosenKey, isSecretSetting } from './recognise.ts';
import { hasGeneratedPart } from './shapes.ts';
import type { TextScanner } from './text.ts';

const URL_START = /^[\w+.:-]+:\/\//;
const ACCESS_PARAMETER = /(?<=[?&;,](?:key|sig|signature|password)=)[^&#;,]+/gi;
const URL_PART = /[\w+%-]{16,}/g;
const MAX_NAMES = 6;

type WriteValue = (marked: string) => string;

/** Returns a test of whether a program's code mentions a setting, or the runtime reads it. */
export function findUsedSettings(source: string): (name: string) => boolean {
  const words = new Set(source.match(/\w+/g));
  return (name) => isReadByRuntime(name) || (/\W/.test(name) ? source.includes(name) : words.has(name));
}

/** Drops the comments of a settings file and its unused settings, and replaces the secrets. */
export function cleanSettings(
  source: string,
  isUsed: (name: string) => boolean,
  scanner: TextScanner,
  write: Write,
): Cleaned {
  const assignments = listAssignments(source);
  const unused = new Set<string>();
  let hasComments = countVisible(source) > countVisible(assignments.map(({ text }) => text).join(''));
  const lines = assignments.flatMap((assignment) => {
    const { name, text, line } = assignment;
    const value = findWholeValue(assignment);
    const role = isChosenKey(name, value, isUsed) ? 'password' : name;
    if (isUsed(name)) {
      const cleaned = cleanValue(role, value, scanner, (marked) => write(marked, () => line));
      return cleaned === value ? text : `${name}=${quote(cleaned)}`;
    }
    // What is dropped is searched too, because the code may repeat its secrets.
    cleanValue(role, value, scanner, (marked) => marked);
    // Lines of an unquoted key can end in `=`, which makes them look like settings.
    if (hasGeneratedPart(name)) hasComments = true;
    else unused.add(name);
    return [];
  });
  // The comments are dropped too, so this only records their secrets.
  for (const comment of source.match(/^[\t ]*#.*/gm) ?? []) scanner.string(comment);
  const isChanged = hasComments || assignments.some(({ text }, index) => text !== lines[index]);
  return {
    source: isChanged ? lines.map((line) => `${line}\n`).join('') : source,
    dropped: [...(unused.size > 0 ? [describeUnused([...unused])] : []), ...(hasComments ? ['the comments'] : [])],
  };
}

function describeUnused(names: readonly string[]): string {
  const shown = names.length > MAX_NAMES + 1 ? names.slice(0, MAX_NAMES) : names;
  const more = shown.length < names.length ? [`${names.length - shown.length} more`] : [];
  return `the unused ${names.length === 1 ? 'setting' : 'settings'} ${list([...shown.map(code), ...more])}`;
}

const countVisible = (text: string): number => text.replaceAll(/\s/g, '').length;

function quote(value: string): string {
  const mark = /[\s#"'`]/.test(value) && ["'", '`', '"'].find((candidate) => !value.includes(candidate));
  return mark ? mark + value + mark : value;
}

/** A `#` in a password ends the value before its `@`, which would hide the login. */
function findWholeValue({ value, cutOff }: Assignment): string {
  const isCutLogin = cutOff.includes('@') && !value.includes('@') && replaceLogins(value + cutOff) !== value + cutOff;
  return isCutLogin ? value + cutOff : value;
}

const cleanValue = (name: string, value: string, scanner: TextScanner, write: WriteValue): string =>
  cleanJson(scanner.roleOf(name), value, scanner, write) ?? write(markValue(scanner.roleOf(name), value, scanner));

function markValue(name: string, value: string, scanner: TextScanner): string {
  const mark = (secret: string): string => scanner.markers.mark(secret);
  // This also finds the password inside a value that is then replaced whole.
  const marked = scanner.string(value);
  if (isSecretSetting(name, value) || value.includes('PRIVATE KEY')) return mark(value);
  // A URL must stay valid, so only its secret parts are replaced.
  if (URL_START.test(value))
    return marked
      .replaceAll(ACCESS_PARAMETER, mark)
      .replaceAll(URL_PART, (part) => (hasGeneratedPart(withoutStandIns(part)) ? mark(part) : part));
  return /^[^\s:@]*:\S+@[\w(]/.test(value) || hasCredential(value) || hasGeneratedPart(value) ? mark(value) : marked;
}

/** Cleans each string in a JSON object or array, so that the code can still parse it. Returns undefined for other text. */
function cleanJson(name: string, text: string, scanner: TextScanner, write: WriteValue): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  let isChanged = false;
  try {
    const cleaned: unknown = JSON.parse(text, (key, value: unknown) => {
      if (typeof value === 'object' || typeof value === 'boolean') return value;
      const result = cleanValue(isSecretSetting(name, String(value)) ? name : key, String(value), scanner, write);
      if (result === String(value)) return value;
      isChanged = true;
      return result;
    });
    return isChanged ? JSON.stringify(cleaned) : text;
  } catch {
    return undefined;
  }
}
