/** Tells secrets from the values that shape a run, by the names that hold them. */
import { SECRET } from '#engine/diagnosis/index.ts';
import { hasGeneratedPart, isPlainWords } from './shapes.ts';

const SECRET_NAME = new RegExp(
  `(?:${SECRET}|(?:password|secret|api_?key)s|passcode|access_key_id|(?:^|_)(?:pw|salt)|(?:encryption|signing|master|licen[cs]e)_?key)$`,
);
/** Words that can follow a secret's name, as in `SECRET_KEY_BASE` or `passwordProd`. */
const QUALIFIER =
  /^(?:\d+|[a-z]|base|hex|pem|hash|header|value|str|string|old|new|primary|secondary|prod|production|staging|dev|local|test|ci)$/;
const RESEMBLES_SECRET = /(?:by|com|sur)pass$/;
/** The name of a job, such as `reset-password`. */
const JOB_NAME = /(?:reset|forgot|change|update)_password$/;
const CREDENTIAL_WORD = /password|passwd|secret|api_?key/;
/** A name with one of these words describes something else, as in `PASSWORD_RESET_QUEUE`. */
const DESCRIPTION =
  /(?:^|_)(?:queue|job|name|prefix|idempotency|repeat|dedup\w*|cache|lock|url|host|path|file|header|type|mode|cron|tz|zone|subject|template|ttl)(?:_|$)/;
/** The name of an id or a checksum, or of a function that takes one. */
const ID_NAME =
  /(?:^|_)(?:(?:uu|gu|ul)?ids?|tenant|(?<!api_)hash|sha(?:_\d+)?|evalsha|md_5|digest|checksum|etag|commit|blob|get_job|(?:idempotency|dedup[a-z]*|repeat|cache|lock|job|partition)_key)$/;
/** These also name queues, jobs, locks and lifetimes. */
const AMBIGUOUS_NAME = /(?:token|auth)$/;

/** A switch, an encoding, or what code prints instead of a secret. */
const FLAG =
  /^(?:[01]|true|false|yes|no|on|off|none|include|omit|same-origin|hex|base64(?:url)?|utf-?8|\*+|\W?|\W?(?:redacted|hidden)\W?)$/i;
/** A passphrase has several words too, so a message must mention what it is about. */
const MESSAGE_OR_SCRIPT = /^(?=[A-Z][a-z]+ )(?=.*\b(?:[Pp]assword|[Tt]oken)\b)|\bredis\.call\(/;
const CRON = /^[\d*][\d*,/-]*(?: [\w*?,/#-]+){4,6}$/;
const QUANTITY = /^-?[\d_.]{1,19} ?(?:ms|[smhdw]|[kmg]b|%)?$/i;
const DURATION =
  /^(?:\d{1,5}|\d+000|[\d.]{1,6} ?(?:ms|[smhdwy]|(?:sec|second|min|minute|hr|hour|day|week|month|year)s?))$/i;

const wordsOf = (name: string): string[] => name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? [];
const snakeCase = (name: string): string => wordsOf(name).join('_').toLowerCase();

export function isSecretName(name: string): boolean {
  const words = snakeCase(name).split('_');
  const stem = words.slice(0, words.findLastIndex((word) => !QUALIFIER.test(word)) + 1).join('_');
  return SECRET_NAME.test(stem) && !RESEMBLES_SECRET.test(stem);
}

export const isIdName = (name: string): boolean => ID_NAME.test(snakeCase(name)) && !isSecretName(name);

/** Whether a value is a secret, going by the name of the setting, property or variable that holds it. */
export function isSecret(name: string, value: string): boolean {
  if (FLAG.test(value) || CRON.test(value)) return false;
  const snake = snakeCase(name);
  if (!isSecretName(name)) return hintsAtSecret(snake) && !ID_NAME.test(snake) && hasGeneratedPart(value);
  if (AMBIGUOUS_NAME.test(snake) && DURATION.test(value)) return false;
  // `resetPassword: 'emails'` and `REFRESH_TOKEN = 'refresh-token'` are about jobs.
  const isWords = /^[a-z][a-z_:.-]*$/i.test(value);
  if (isWords && snake.endsWith('_header')) return !/^(?:authorization|x-[a-z-]+)$/i.test(value);
  const repeatsName = snake.endsWith(snakeCase(value)) && !/pass|pw|secret/.test(snake);
  const namesJob = JOB_NAME.test(snake) || (AMBIGUOUS_NAME.test(snake) && DESCRIPTION.test(snake));
  return !(isWords && isPlainWords(value) && (repeatsName || namesJob));
}

/** In code, plain words under `token` or `auth` are more often the name of a queue or a job, which the run depends on. */
export function isSecretInCode(name: string, value: string): boolean {
  if (!isSecret(name, value) || describesSecret(name, value)) return false;
  // Node's `auth` option is a user and a password.
  const isLogin = /^(?:bearer|basic) |secret/i.test(value) || (name === 'auth' && value.includes(':'));
  return isLogin || !AMBIGUOUS_NAME.test(snakeCase(name)) || !isPlainWords(value);
}

/** Code often keeps a message, a script, a version, a route or the name of a header or setting under a secret's name. */
function describesSecret(name: string, value: string): boolean {
  if (/^\S+\s+\S+\s+\S/.test(value)) return MESSAGE_OR_SCRIPT.test(value) || JOB_NAME.test(snakeCase(name));
  if (/^(?:[\^~]\d+\.\d+\.\d+|x-api-key)$/.test(value)) return true;
  return isPlainWords(value) && (value.startsWith('/') || (/^[A-Z]+_[A-Z_]+$/.test(value) && isSecretName(value)));
}

/** A settings file is where secrets live, so a weaker hint in the name is enough. */
export function isSecretSetting(name: string, value: string): boolean {
  if (isSecret(name, value)) return true;
  const snake = snakeCase(name);
  if (DESCRIPTION.test(snake) || ID_NAME.test(snake)) return false;
  if (FLAG.test(value) || CRON.test(value) || QUANTITY.test(value)) return false;
  return (
    !isSecretName(name) && (CREDENTIAL_WORD.test(snake) || (snake.endsWith('_key') && /^[^:]*\d[^:]*$/.test(value)))
  );
}

const hintsAtSecret = (snake: string): boolean =>
  (CREDENTIAL_WORD.test(snake) || /token|_key$/.test(snake)) && !DESCRIPTION.test(snake);
