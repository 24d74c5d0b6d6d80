/** The ways in which text that is not parsed can give a secret away by its name. */
import { isIdName, isSecret, isSecretInCode } from './recognise.ts';
import { hasGeneratedPart, isKey } from './shapes.ts';

export const PRIVATE_KEY = /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)(?:(?!-----BEGIN)[^]){16,}?(?=-----END)/g;

/** A pattern that matches a value and captures its name first, or '' for a password. The test decides if it is a secret. */
export type NamedValue = readonly [pattern: RegExp, isSecretValue: (name: string, value: string) => boolean];

/** A line from a settings file, which doesn't end as a line of code does. */
export const SETTING: NamedValue = [
  /(?<=^[\t #*/]*(?:export )?([A-Z][A-Z\d_]*)=)[^\s"'`]\S*(?<![;,(){[|?:+])(?=[\t ]*(?:#.*)?$)/gm,
  (name, value) => isSecret(name, value) || (/^[\w-]+$/.test(value) && isKey(value) && !isIdName(name)),
];

export const NAMED_VALUES: readonly NamedValue[] = [
  // Code that was commented out, or JSON in a string.
  [/(?<=([\w-]+)\\?["']?\s*(?:[:=]|\|\||\?\?|[!=]==?)[\s/*]*\\?(["']))(?:(?!\\?\2)[^\n])+(?=\\?\2)/g, isSecretInCode],
  [/(?<=([\w-]+)\s*[:=]\s*[\w.]+\s*(?:\|\||\?\?)\s*(["']))(?:(?!\2)[^\n])+(?=\2)/g, isSecretInCode],
  [/(?<=\.auth()\((?:[^\n(),]{1,99},)?\s*(["']))(?:(?!\2)[^\n])+(?=\2\s*\))/g, () => true],
  SETTING,
  // A URL's query.
  [
    /(?<=:\/\/\S{0,500}[?&]([\w-]+)=)[^\s"'`&#\\]+/g,
    (name, value) => isSecret(name, value) || (/^(?:key|sig|signature)$/i.test(name) && hasGeneratedPart(value)),
  ],
  // A connection string, or a variable in front of a shell command.
  [/(?<=(?:^|[\s;,])([\w-]+)=)[\w+/][^\s;,&"'`()[\]\\]*(?![^\s;,&"'`\\])/g, isSecretInCode],
  // A login on a command line.
  [
    /(?<=(?:(?<=-cli\s.{0,200})-a|\s--pass(?:word)?|\brequirepass)()\s{1,9}\\?["']?)[^\s"'`\\<$-][^\s"'`\\]*/g,
    () => true,
  ],
];
