/** Tells secrets from the values that shape a run, by the names that hold them. */
import { SECRET } from '#engine/diagnosis/index.ts';
import { hasGeneratedPart, isPlainWords, wordsOf } from './shapes.ts';

/** What a secret key is for. The short words must be whole, so that `assignKey` isn't one. */
const KEY_USE = String.raw`encryption|signing|master|licen[cs]e|(?:^|_)(?:jwt|hmac|aes|enc|encrypt|cipher|sign)(?:_\d+)?`;
const SECRET_NAME = new RegExp(
  `(?:${SECRET}|(?:password|secret|api_?key)s|passcode|access_key_id|(?:^|_)(?:pw|salt)|(?:${KEY_USE})_?key)$`,
);
/** Words that can follow a secret's name, as in `SECRET_KEY_BASE` or `passwordProd`. */
const QUALIFIER =
  /^(?:\d+|[a-z]|base|hex|pem|hash|header|value|str|string|old|new|primary|secondary|prod|production|staging|dev|local|test|ci)$/;
const PASSWORD_NAME = /(?:pass(?:word|wd|phrase)?|pwd|(?:^|_)pw)$/;
const RESEMBLES_SECRET = /(?:by|com|sur)pass$/;
/** The name of a job, such as `reset-password`. */
const JOB_NAME = /(?:^|_)(?:reset|forgot|change|update)_password$/;
/** A name with one of these is about something that happens to a secret, or where that is recorded. */
const EVENT = /(?:^|_)(?:reset|forgot|change|update|rotat|expir|revok|error|message|event|channel|topic|schedul)|_key$/;
const CREDENTIAL_WORD = /password|passwd|secret|api_?key/;
/** A name with one of these words describes something else, as in `PASSWORD_RESET_QUEUE`. */
const DESCRIPTION =
  /(?:^|_)(?:queue|job|name|prefix|idempotency|repeat|dedup\w*|cache|lock|url|host|path|file|header|type|mode|cron|tz|zone|subject|template|ttl)(?:_|$)/;
/** The name of an id or a checksum, or of a function that takes one. */
const ID_NAME =
  /(?:^|_)(?:(?:uu|gu|ul)?ids?|tenant|(?<!api_)hash|sha(?:_\d+)?|evalsha|md_5|digest|checksum|etag|commit|blob|get_job|(?:idempotency|dedup[a-z]*|repeat|lock|job)_key)$/;
/** These also name lifetimes. */
const AMBIGUOUS_NAME = /(?:token|auth)$/;

/** A switch, an encoding, or what code prints instead of a secret. */
const FLAG =
  /^(?:[01]|true|false|yes|no|on|off|none|include|omit|same-origin|hex|base64(?:url)?|utf-?8|\*+|\W?|\W?(?:redacted|hidden)\W?)$/i;
const SCRIPT_OR_VERSION = /\bredis\.call\(|^[\^~]\d+\.\d+\.\d+$/;
const CRON = /^[\d*][\d*,/-]*(?: [\w*?,/#-]+){4,6}$/;
const QUANTITY = /^-?[\d_.]{1,19} ?(?:ms|[smhdw]|[kmg]b|%)?$/i;
const DURATION =
  /^(?:[1-9]\d{0,2}00|\d+000|[\d.]{1,6} ?(?:ms|[smhdwy]|(?:sec|second|min|minute|hr|hour|day|week|month|year)s?))$/i;

/** A key of this length is replaced even if it is a number or the code repeats it. */
const LONG_KEY = 16;

const snakeCase = (name: string): string => wordsOf(name).join('_').toLowerCase();

function endsWith(name: string, ending: RegExp): boolean {
  const words = snakeCase(name).split('_');
  const stem = words.slice(0, words.findLastIndex((word) => !QUALIFIER.test(word)) + 1).join('_');
  return ending.test(stem) && !RESEMBLES_SECRET.test(stem);
}

export const isSecretName = (name: string): boolean => endsWith(name, SECRET_NAME);
export const isPasswordName = (name: string): boolean => endsWith(name, PASSWORD_NAME);

export const isIdName = (name: string): boolean => ID_NAME.test(snakeCase(name)) && !isSecretName(name);

/** Whether a value is a secret, going by the name of the setting, property or variable that holds it. */
export function isSecret(name: string, value: string): boolean {
  if (FLAG.test(value) || CRON.test(value)) return false;
  const snake = snakeCase(name);
  if (!isSecretName(name)) return hintsAtSecret(snake) && hasGeneratedPart(value);
  if (AMBIGUOUS_NAME.test(snake) && DURATION.test(value)) return false;
  // `resetPassword: 'emails'` and `REFRESH_TOKEN = 'refresh-token'` are about jobs.
  const isWords = /^[a-z][a-z_:.-]*$/i.test(value);
  if (isWords && snake.endsWith('_header')) return !/^(?:authorization|x-[a-z-]+)$/i.test(value);
  const repeatsName = snake.endsWith(snakeCase(value)) && AMBIGUOUS_NAME.test(snake) && !/pass|pw|secret/.test(snake);
  return !(isWords && isPlainWords(value) && (repeatsName || JOB_NAME.test(snake)));
}

/** Code can also keep a Lua script, a package's version or the name of a job under such a name. */
export function isSecretInCode(name: string, value: string): boolean {
  if (SCRIPT_OR_VERSION.test(value)) return false;
  if (isSecret(name, value)) return true;
  const snake = snakeCase(name);
  return CREDENTIAL_WORD.test(snake) && isSecretSetting(name, value) && !namesJob(snake, value);
}

/** Whether a value reads like the name of a job, as in `PASSWORD_RESET = 'password-reset'`. */
function namesJob(snake: string, value: string): boolean {
  const echoesName = snake.split('_').some((word) => word.length > 2 && value.toLowerCase().includes(word.slice(0, 4)));
  if (isPlainWords(value)) return echoesName || EVENT.test(snake);
  // It can also have a number, as in `password-expiry-7d`.
  return echoesName && EVENT.test(snake) && /^[a-z]+(?:[-_:.][a-z\d]+)+$/.test(value) && !hasGeneratedPart(value);
}

/** A settings file is where secrets live, so a weaker hint in the name is enough. */
export function isSecretSetting(name: string, value: string): boolean {
  if (isSecret(name, value)) return true;
  const snake = snakeCase(name);
  if (DESCRIPTION.test(snake) || FLAG.test(value) || CRON.test(value) || QUANTITY.test(value)) return false;
  return (
    !isSecretName(name) && (CREDENTIAL_WORD.test(snake) || (snake.endsWith('_key') && /^[^:]*\d[^:]*$/.test(value)))
  );
}

/**
 * Whether a setting such as `WEBHOOK_KEY` may hold a key that someone chose. A colon suggests a Redis key instead.
 * @param isInCode tests whether a text appears in the program's code
 */
export function isChosenKey(name: string, value: string, isInCode: (text: string) => boolean): boolean {
  if (!endsWith(name, /_key$/) || DESCRIPTION.test(snakeCase(name)) || value.includes(':')) return false;
  // With a placeholder for `SORT_KEY=createdAt`, the program would read the wrong field.
  return value.length >= LONG_KEY || !(QUANTITY.test(value) || isInCode(value));
}

const hintsAtSecret = (snake: string): boolean =>
  (CREDENTIAL_WORD.test(snake) || /token|_key$/.test(snake)) && !DESCRIPTION.test(snake);
