import { toBytes, toText } from '#engine/redis/index.ts';
import { membersOf } from '../facts/model/reply-content.ts';
import { isQueueName } from '../parse/fields.ts';
import type { PastedReply } from '../parse/index.ts';
import type { ParsedInput } from '../parse/input.ts';
import { MAX_DEPTH } from '../parse/value.ts';
import { fieldType } from './rebuild/fields.ts';
import { rebuildInput } from './rebuild/index.ts';
import { REMOVED } from './rebuild/policy.ts';
import { sequentialAliases } from './redact/aliases.ts';

/** A pattern for the words that end a secret's name. */
export const SECRET =
  'pass(?:word|wd|phrase)?|pwd|secret|token|auth|authorization|credentials?|cookies?|jwt|(?:api|access|account|private|secret)[ _-]?key';
const CONNECTION = 'connection|redis(?:Options|Opts)?|sentinels|tls';
const SECRET_NAME = new RegExp(`(?:${SECRET})$|^(?:${CONNECTION})$`, 'i');
const CREDENTIAL = new RegExp(
  [
    // An assignment or property, but not a key such as `bull:reset-password:wait`.
    String.raw`(?:${SECRET})(?:[\\"']{1,9} ?[:=,}]| ?=|:[ "'])`,
    String.raw`\b(?:${CONNECTION})[\\"']{0,9} ?(?::|=>?) ?(?:\{[\s\\"']|[["])`,
    String.raw`(?:^|[\s"'])(?:-a|--pass(?:word)?)[\s\\"']`,
    String.raw`\b(?:requirepass|masterauth|setuser|bearer)[\s\\"']`,
    // Private keys, errors that quote a secret, JWTs, and URLs that grant access.
    String.raw`PRIVATE KEY-|(?:${SECRET}) provided:|\beyJ[\w-]{8,200}\.eyJ`,
    String.raw`[?&](?:key|sig|[\w-]{0,20}signature)=|/hooks\.|/webhooks\\*/\d`,
    // A command line can take a password in any position.
    String.raw`Command failed: |\b(?:curl|mysql|mysqldump|sshpass) -|\s(?:-u|--user)[ =][^\s:]{1,99}:`,
    String.raw`(?:^|> ?)auth \S+(?: \S+)?$|\bhello \d auth |unknown command ['\x60]`,
  ].join('|'),
  'i',
);
const PASSWORD_SETTING = /^(?:requirepass|masterauth|primaryauth|tls-(?:client-)?key-file-pass)$/i;

/** Builds the input for an unredacted copy, which keeps ids and job data. */
export function removeCredentials(input: ParsedInput): ParsedInput {
  // Placeholders are numbered so that different ids and keys stay different.
  const placeholderFor = sequentialAliases('removed');
  const maskName = (name: string): string => {
    const masked = mask(name);
    return masked === REMOVED && name !== REMOVED ? placeholderFor(name) : masked;
  };
  return rebuildInput(input, {
    includes: (reply) => !listsCredentials(reply),
    includesKey: () => true,
    queue: maskName,
    key: maskName,
    pattern: maskName,
    id: maskName,
    score: (score) => score,
    number: (value) => value,
    field: maskField,
    value: (value, key) => (SECRET_NAME.test(key) ? REMOVED : mask(value)),
    text: mask,
  });
}

function maskField(name: string, value: string, key: string | undefined): readonly [string, string] {
  const type = fieldType(name);
  // A dumped object can reach its connection through almost any property.
  if (key === undefined && (!type || (type === 'queue-name' && !isQueueName(value)))) return [REMOVED, REMOVED];
  return [mask(name), SECRET_NAME.test(name) ? REMOVED : mask(value)];
}

/** Detects settings, or the arguments of a login, that were parsed as a list or sorted set. */
function listsCredentials({ command, content }: PastedReply): boolean {
  const words = membersOf(content);
  if (words.some((word) => PASSWORD_SETTING.test(word))) return true;
  const login = content.kind === 'members' ? /^(?:passwords?|auth2?|setuser|-a|--pass)$/i : /^\W*password\W*$|_PASS/;
  return !command && words.some((word) => login.test(word));
}

/** Whether a text appears to hold a login, a secret's name with its value, or a URL that grants access. */
export function hasCredential(text: string): boolean {
  // An unescaped password can contain anything, so any @ after a scheme counts.
  const scheme = text.search(/:\\*\/\\*\//);
  return (scheme !== -1 && text.includes('@', scheme)) || CREDENTIAL.test(text) || /\bAUTH2? \S/.test(text);
}

/** Removes the secret properties of JSON. Other text is removed whole, because a password’s end can’t be found reliably. */
function mask(bytes: string): string {
  return hasCredential(bytes) ? toBytes(maskText(toText(bytes), 0)) : bytes;
}

function maskText(text: string, depth: number): string {
  try {
    return JSON.stringify(maskJson(JSON.parse(text), depth + 1));
  } catch {
    return REMOVED;
  }
}

const isSecretName = (value: unknown): boolean => typeof value === 'string' && SECRET_NAME.test(value);

function maskJson(value: unknown, depth: number): unknown {
  if (depth > MAX_DEPTH) return REMOVED;
  if (typeof value === 'string') return hasCredential(value) ? maskText(value, depth) : value;
  if (typeof value !== 'object' || value === null) return value;
  const names = (Array.isArray(value) ? value : [(value as { name?: unknown }).name]).filter(
    (item) => typeof item === 'string',
  );
  // A command’s words, or a client’s `{ name: 'auth', args }`.
  if (names.some((name) => /^(?:auth2?|setuser|password|-a|--pass)$/i.test(name) || PASSWORD_SETTING.test(name)))
    return REMOVED;
  // Headers and environment variables are often listed as a name followed by its value.
  if (Array.isArray(value))
    return value.map((item, at) => (isSecretName(value[at - 1]) ? REMOVED : maskJson(item, depth + 1)));
  const isSecretPair = Object.values(value).some(isSecretName);
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [
      maskJson(name, depth),
      SECRET_NAME.test(name) || (isSecretPair && /^value$/i.test(name)) ? REMOVED : maskJson(item, depth + 1),
    ]),
  );
}
