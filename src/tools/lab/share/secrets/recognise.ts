/** Tells secrets from the names and values that shape a run. */
import { SECRET } from '#engine/diagnosis/index.ts';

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

const FLAG = /^(?:|[01]|true|false|yes|no|on|off|none|include|omit|same-origin)$/i;
const CRON = /^[\d*][\d*,/-]*(?: [\w*?,/#-]+){4,6}$/;
const QUANTITY = /^-?[\d_.]{1,19} ?(?:ms|[smhdw]|[kmg]b|%)?$/i;

const wordsOf = (name: string): string[] => name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? [];
const snakeCase = (name: string): string => wordsOf(name).join('_').toLowerCase();

export function isSecretName(name: string): boolean {
  const words = snakeCase(name).split('_');
  const stem = words.slice(0, words.findLastIndex((word) => !QUALIFIER.test(word)) + 1).join('_');
  return SECRET_NAME.test(stem) && !RESEMBLES_SECRET.test(stem);
}

/** Whether a value is a secret, going by the name of the setting, property or variable that holds it. */
export function isSecret(name: string, value: string): boolean {
  if (FLAG.test(value) || CRON.test(value)) return false;
  const snake = snakeCase(name);
  if (!isSecretName(name)) return hintsAtSecret(snake) && hasRandomPart(value);
  // `resetPassword: 'emails'` and `REFRESH_TOKEN = 'refresh-token'` are about jobs.
  const isWords = /^[a-z][a-z_:.-]*$/i.test(value);
  if (isWords && snake.endsWith('_header')) return !/^(?:authorization|x-[a-z-]+)$/i.test(value);
  const repeatsName = snake.endsWith(snakeCase(value)) && /(?:token|auth)$/.test(snake);
  return !(isWords && (JOB_NAME.test(snake) || repeatsName));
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

const hintsAtSecret = (snake: string): boolean =>
  (CREDENTIAL_WORD.test(snake) || /token|_key$/.test(snake)) && !DESCRIPTION.test(snake);

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;

/** Whether a text contains at least 16 characters that look generated, rather than made of words. */
export function hasRandomPart(text: string): boolean {
  return (text.match(/\S{16,}/g) ?? []).some(
    (token) => UUID.test(token) || hasJumbledCase(token) || token.split(/[\W_]/).some(looksRandom),
  );
}

/** Recognises base 64 and generated passwords, which punctuation breaks into short pieces. */
function hasJumbledCase(token: string): boolean {
  const words = wordsOf(token);
  return /[a-z\d][A-Z]/.test(token) && /[a-z]/.test(token) && words.join('').length / words.length < 3;
}

function looksRandom(piece: string): boolean {
  const { length } = piece;
  if (/^\d*$/.test(piece)) return length >= 20;
  if (length >= 16 && /^[\da-f]+$/i.test(piece)) return true;
  const words = wordsOf(piece);
  // Words have about five letters, and over a third of those are vowels.
  const wordLength = length / words.length;
  const vowels = (piece.match(/[aeiouy]/gi)?.length ?? 0) / length;
  if (length < 16) return length >= 10 && wordLength < 2.6;
  return wordLength < 3.4 || vowels < 0.27 || /\d\D+\d/.test(piece) || words.some((word) => word.length >= 24);
}
