/** Finds secrets in text that is not parsed, such as a comment or the inside of a string. */
import { replaceLogins } from '#lib/url-login.ts';
import type { Cleaned, Placeholders, Removal } from './placeholders.ts';
import { isSecret } from './recognise.ts';

const PRIVATE_KEY = /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)(?:(?!-----BEGIN)[^]){16,}?(?=-----END)/g;

/** Each matches a value, and captures its name first. */
const NAMED_VALUES = [
  // Code that was commented out, or JSON in a string.
  /(?<=([\w-]+)\\?["']?\s*[:=]\s*\\?(["']))(?:(?!\\?\2)[^\n])+(?=\\?\2)/g,
  // A line from a settings file, which doesn't end as a line of code does.
  /(?<=^[\t #*/]*(?:export )?([A-Z][A-Z\d_]*)=)[^\s"'`]\S*(?<![;,(){[|?:+])(?=[\t ]*(?:#.*)?$)/gm,
  // A URL's query.
  /(?<=:\/\/\S{0,500}[?&]([\w-]+)=)[^\s"'`&#\\]+/g,
];

/** Replaces URL logins, private keys, and values that follow a secret's name. */
export function cleanText(text: string, placeholders: Placeholders): Cleaned {
  let source = replaceLogins(text);
  const removals: Removal[] = source === text ? [] : [{ kind: 'login' }];
  const replace = (secret: string, name: string): string => {
    const placeholder = placeholders.replace(secret, name);
    if (placeholder !== secret) removals.push({ kind: 'value', name });
    return placeholder;
  };
  source = source.replaceAll(PRIVATE_KEY, (key) => (key.includes('${') ? key : replace(key, 'PRIVATE KEY')));
  for (const pattern of NAMED_VALUES)
    source = source.replaceAll(pattern, (value, name: string) =>
      !/\$\{|process\.env/.test(value) && isSecret(name, value) ? replace(value, name) : value,
    );
  return { source, removals };
}
