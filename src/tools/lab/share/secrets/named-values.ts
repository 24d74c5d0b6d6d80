/** The ways in which text that is not parsed can give a secret away by its name. */
import { SIGNER } from './owners.ts';
import { isSecret, isSecretInCode } from './recognise.ts';
import { hasGeneratedPart, isKey } from './shapes.ts';

/** A pattern that matches a value and captures its name first, and a test of whether the value is a secret. */
export type NamedValue = readonly [pattern: RegExp, isSecretValue: (name: string, value: string) => boolean];

export const PRIVATE_KEY: NamedValue = [
  /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)(?:(?!-----BEGIN)[^]){16,}?(?=-----END)/g,
  () => true,
];

/** A line from a settings file, which doesn't end as a line of code does. */
export const SETTING: NamedValue = [
  /(?<=^[\t #*/]*(?:export )?([A-Z][A-Z\d_]*)=)[^\s"'`]\S*(?<![;,(){[|?:+])(?=[\t ]*(?:#.*)?$)/gm,
  (name, value) => isSecret(name, value) || (/^[\w-]+$/.test(value) && isKey(value)),
];

/** A field of a connection string that is itself a secret. It is certainly not code, so it can hold any character. */
export const FIELD: NamedValue = [/(?<=(?:^|[\s;,])([\w-]+)=)[^;,\n]+?(?=[;,\n]|\s(?:-|[\w-]{1,50}=)|$)/g, isSecret];

/** An argument with up to two levels of brackets, such as `{ sub, iat: now() }`. */
const ARGUMENT = '(?:[^(){},]|[({](?:[^(){}]|[({][^(){}]{0,200}[)}]){0,300}[)}]){1,100}';
const SIGNING_KEY = new RegExp(String.raw`(?<=${SIGNER}\(${ARGUMENT},[\s/*]*(["'\x60]))(?:(?!\1)[^\n])+(?=\1)`, 'gi');

export const NAMED_VALUES: readonly NamedValue[] = [
  // Code that was commented out, or JSON in a string.
  [/(?<=([\w-]+)\\?["']?\s*(?:[:=]|\|\||\?\?|[!=]==?)[\s/*]*\\?(["']))(?:(?!\\?\2)[^\n])+(?=\\?\2)/g, isSecretInCode],
  [/(?<=([\w-]+)\s*[:=]\s*[\w.]+\s*(?:\|\||\?\?)\s*(["']))(?:(?!\2)[^\n])+(?=\2)/g, isSecretInCode],
  [/(?<=\.auth\((?:[^\n(),]{1,99},)?\s*(["']))(?:(?!\1)[^\n])+(?=\1\s*\))/g, () => true],
  [SIGNING_KEY, () => true],
  SETTING,
  // A URL's query.
  [
    /(?<=:\/\/\S{0,500}[?&]([\w-]+)=)[^\s"'`&#\\]+/g,
    (name, value) =>
      isSecret(name, value) ||
      isKey(value.replaceAll(/%[\dA-F]{2}/gi, ':')) ||
      (/^(?:key|sig|signature)$/i.test(name) && hasGeneratedPart(value)),
  ],
  // A connection string, or a variable in front of a shell command.
  [/(?<=(?:^|[\s;,])([\w-]+)=)[\w+/][^\s;,&"'`()[\]\\]*(?![^\s;,&"'`\\])/g, isSecretInCode],
  // A login on a command line.
  [
    /(?<=(?:(?<=-cli\s.{0,200})-a|\s--pass(?:word)?|\brequirepass)\s{1,9}\\?["']?)[^\s"'`\\<$-][^\s"'`\\]*/g,
    () => true,
  ],
];
