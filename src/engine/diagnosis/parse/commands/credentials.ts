import { isRedisCommand } from '#engine/redis/index.ts';

const SENSITIVE_COMMAND = /^(?:auth|hello|acl|migrate|sentinel)$/i;
const SENSITIVE_TEXT =
  /\b(?:auth2?|setuser|bearer)\b|_auth\b|\bhello\W+\d|pass(?:w|\b)|masterauth|secret|token|api.?key|:\/\/.*@|(?:^|\s)-a\s/i;

/** Whether a command or its reply may hold a credential. */
export function isSensitive(words: readonly string[]): boolean {
  const [name, first = ''] = words;
  if (name === undefined) return false;
  if (/^config$/i.test(name))
    return (
      !/^config [gs]et (?:maxmemory|append|save)\S*(?: [\w-]+)?$/i.test(words.join(' ')) ||
      mentionsCredentials(words.join(' '))
    );
  // An unknown command without a queue key may be a password typed at the prompt, or a misspelt AUTH.
  return SENSITIVE_COMMAND.test(name) || (!isRedisCommand([name]) && !/:.+:/.test(first));
}

/** Whether the start of a text suggests a credential, so that it must not be quoted. */
export const mentionsCredentials = (text: string): boolean => SENSITIVE_TEXT.test(text.slice(0, 1000));
