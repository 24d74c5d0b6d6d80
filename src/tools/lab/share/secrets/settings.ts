import { hasCredential } from '#engine/diagnosis/index.ts';
import { isReadByRuntime, listAssignments, type Assignment } from '#engine/runtime/index.ts';
import { replaceLogins } from '#lib/url-login.ts';
import type { Cleaned, Removal } from './placeholders.ts';
import { isIdName, isSecretSetting } from './recognise.ts';
import { hasGeneratedPart, UUID } from './shapes.ts';
import type { TextCleaner } from './text.ts';

const URL_START = /^[\w+.:-]+:\/\//;
const ACCESS_PARAMETER = /(?<=[?&;,](?:key|sig|signature|password)=)[^&#;,]+/gi;

/** Returns a test of whether a program's code mentions a setting, or the runtime reads it. */
export function findUsedSettings(code: string): (name: string) => boolean {
  const words = new Set(code.match(/\w+/g));
  return (name) => isReadByRuntime(name) || (/\W/.test(name) ? code.includes(name) : words.has(name));
}

/** Drops the comments of a settings file and its unused settings, and replaces the secrets. */
export function cleanSettings(source: string, isUsed: (name: string) => boolean, cleaner: TextCleaner): Cleaned {
  const assignments = listAssignments(source);
  const removals: Removal[] = [];
  const lines = assignments.flatMap((assignment) => {
    const { name, text } = assignment;
    // What is dropped is searched too, because the code may repeat its secrets.
    const value = cleanAssignment(assignment, cleaner);
    if (!isUsed(name)) {
      // Lines of an unquoted key can end in `=`, which makes them look like settings.
      removals.push(hasGeneratedPart(name) ? { kind: 'comment' } : { kind: 'unused', name });
      return [];
    }
    if (value === assignment.value) return text;
    removals.push({ kind: 'value', name });
    return `${name}=${quote(value)}`;
  });
  // The comments are dropped too, so this only records their secrets.
  for (const comment of source.match(/^[\t ]*#.*/gm) ?? []) cleaner.string(comment);
  if (countVisible(source) > countVisible(assignments.map(({ text }) => text).join('')))
    removals.push({ kind: 'comment' });
  return { source: removals.length > 0 ? lines.map((line) => `${line}\n`).join('') : source, removals };
}

const countVisible = (text: string): number => text.replaceAll(/\s/g, '').length;

function quote(value: string): string {
  const mark = /[\s#"'`]/.test(value) && ["'", '`', '"'].find((candidate) => !value.includes(candidate));
  return mark ? mark + value + mark : value;
}

function cleanAssignment({ name, value, cutOff }: Assignment, cleaner: TextCleaner): string {
  // A `#` in a password ends the value before its `@`, which would hide the login.
  const isCutLogin = cutOff.includes('@') && !value.includes('@') && replaceLogins(value + cutOff) !== value + cutOff;
  return cleanValue(name, isCutLogin ? value + cutOff : value, cleaner);
}

function cleanValue(name: string, value: string, cleaner: TextCleaner): string {
  const replace = (secret: string): string => cleaner.placeholders.replace(secret, { kind: 'value', name });
  const json = cleanJson(name, value, cleaner);
  if (json !== undefined) return json;
  if (isIdName(name)) cleaner.keepId(value);
  // This also finds the password inside a value that is then replaced whole.
  const { source } = cleaner.string(value);
  if (isSecretSetting(name, value) || value.includes('PRIVATE KEY')) return replace(value);
  // A URL must stay valid, so only its secret parts are replaced.
  if (URL_START.test(value)) return source.replaceAll(ACCESS_PARAMETER, replace).replaceAll(UUID, replace);
  if (/^[^\s:@]*:\S+@[\w(]/.test(value) || hasCredential(value)) return replace(value);
  return hasGeneratedPart(value) && !isIdName(name) ? replace(value) : source;
}

/** Cleans each string in a JSON object or array, so that the code can still parse it. Returns undefined for other text. */
function cleanJson(name: string, text: string, cleaner: TextCleaner): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  let isChanged = false;
  try {
    const cleaned: unknown = JSON.parse(text, (key, value: unknown) => {
      if (typeof value === 'object' || typeof value === 'boolean') return value;
      const result = cleanValue(isSecretSetting(name, String(value)) ? name : key, String(value), cleaner);
      if (result === String(value)) return value;
      isChanged = true;
      return result;
    });
    return isChanged ? JSON.stringify(cleaned) : text;
  } catch {
    return undefined;
  }
}
