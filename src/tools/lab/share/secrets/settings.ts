import { hasCredential } from '#engine/diagnosis/index.ts';
import { listAssignments, type Assignment } from '#engine/runtime/index.ts';
import { replaceLogins } from '#lib/url-login.ts';
import type { Cleaned, Placeholders, Removal } from './placeholders.ts';
import { hasRandomPart, isSecretSetting } from './recognise.ts';
import { cleanText } from './text.ts';

const URL_START = /^[\w+.:-]+:\/\//;
const ACCESS_PARAMETER = /(?<=[?&;,](?:key|sig|signature|password)=)[^&#;,]+/gi;

/** Drops the comments of a settings file and the settings that `code` never mentions, and replaces the secrets. */
export function cleanSettings(source: string, code: string, placeholders: Placeholders): Cleaned {
  const assignments = listAssignments(source);
  const words = new Set(code.match(/\w+/g));
  const removals: Removal[] = [];
  const lines = assignments.flatMap((assignment) => {
    const { name, text } = assignment;
    if (!(/\W/.test(name) ? code.includes(name) : words.has(name))) {
      // Lines of an unquoted key can end in `=`, which makes them look like settings.
      removals.push(hasRandomPart(name) ? { kind: 'comment' } : { kind: 'unused', name });
      return [];
    }
    const value = cleanAssignment(assignment, placeholders);
    if (value === assignment.value) return text;
    removals.push({ kind: 'value', name });
    return `${name}=${quote(value)}`;
  });
  if (countVisible(source) > countVisible(assignments.map(({ text }) => text).join('')))
    removals.push({ kind: 'comment' });
  return { source: removals.length > 0 ? lines.map((line) => `${line}\n`).join('') : source, removals };
}

const countVisible = (text: string): number => text.replaceAll(/\s/g, '').length;

function quote(value: string): string {
  const mark = /[\s#"'`]/.test(value) && ["'", '`', '"'].find((candidate) => !value.includes(candidate));
  return mark ? mark + value + mark : value;
}

function cleanAssignment({ name, value, cutOff }: Assignment, placeholders: Placeholders): string {
  // A `#` in a password ends the value before its `@`, which would hide the login.
  const isCutLogin = cutOff.includes('@') && !value.includes('@') && replaceLogins(value + cutOff) !== value + cutOff;
  return cleanValue(name, isCutLogin ? value + cutOff : value, placeholders);
}

function cleanValue(name: string, value: string, placeholders: Placeholders): string {
  const replace = (secret: string): string => placeholders.replace(secret, name);
  const json = cleanJson(name, value, placeholders);
  if (json !== undefined) return json;
  if (isSecretSetting(name, value) || value.includes('PRIVATE KEY')) return replace(value);
  // A URL must stay valid, so only its secret parts are replaced.
  if (URL_START.test(value))
    return cleanText(value, placeholders)
      .source.replaceAll(ACCESS_PARAMETER, replace)
      .replaceAll(/[\w+%-]{16,}/g, (part) => (hasRandomPart(part) ? replace(part) : part));
  const hasLogin = /^[^\s:@]*:\S+@[\w(]/.test(value);
  return hasLogin || hasCredential(value) || hasRandomPart(value) ? replace(value) : value;
}

/** Cleans each string in a JSON object or array, so that the code can still parse it. Returns undefined for other text. */
function cleanJson(name: string, text: string, placeholders: Placeholders): string | undefined {
  if (!/^\s*[[{]/.test(text)) return undefined;
  let isChanged = false;
  try {
    const cleaned: unknown = JSON.parse(text, (key, value: unknown) => {
      if (typeof value === 'object' || typeof value === 'boolean') return value;
      const result = cleanValue(isSecretSetting(name, String(value)) ? name : key, String(value), placeholders);
      if (result === String(value)) return value;
      isChanged = true;
      return result;
    });
    return isChanged ? JSON.stringify(cleaned) : text;
  } catch {
    return undefined;
  }
}
