import { hasCredential } from '#engine/diagnosis/index.ts';
import { PLACEHOLDER, replaceLogins } from '#lib/url-login.ts';
import { listIdWords, replaceKeys } from './keys.ts';
import { NAMED_VALUES, PRIVATE_KEY, SETTING, type NamedValue } from './named-values.ts';
import { Placeholders, type Cleaned, type Removal } from './placeholders.ts';
import { hasServicePrefix, isDistinctive, isKey } from './shapes.ts';

/** The length of the shortest text that can hold a secret, such as `pw=a`. */
const MIN_TEXT = 4;

const LONG_PROPERTY = /(?<![\w$.])\w{16,}(?=:)/g;
/** The text of a comment's line, without its indent and its markers. */
const COMMENT_LINE = /^([\t /*]*)(.*)$/gm;

/** Cleans the different kinds of text in one program. */
export class TextCleaner {
  readonly placeholders = new Placeholders();
  /** Secrets that the code compares with a secret's name, so that even a plain word must be replaced in every string. */
  readonly compared = new Set<string>();
  readonly #ids = new Set<string>();
  /** A program is cleaned twice, and this part of the result doesn't change. */
  readonly #withoutNamed = new Map<string, Cleaned>();

  /** Stops a value that the program names as an id from being taken for a key, wherever it appears. */
  keepId(value: string): void {
    for (const word of listIdWords(value)) this.#ids.add(word);
  }

  /**
   * Replaces URL logins, private keys, values that follow a secret's name, known secrets and generated keys.
   * @param isWanted which of the known secrets to replace
   */
  string(text: string, isWanted = isDistinctive): Cleaned {
    if (text.length < MIN_TEXT) return { source: text, removals: [] };
    if (!this.#withoutNamed.has(text)) this.#withoutNamed.set(text, this.#replaceNamed(text));
    return chain(this.#withoutNamed.get(text)!, [
      (source) => this.placeholders.replaceCopies(source, isWanted),
      (source) => replaceKeys(source, this.placeholders, this.#ids),
    ]);
  }

  /** A comment can't change the run, so a suspect line goes whole, and so does a password that is a plain word. */
  comment(text: string): Cleaned {
    return chain(
      this.string(text, (secret) => !/^(?:password|secret)$/i.test(secret)),
      [dropSuspectLines],
    );
  }

  /** Only a known secret is replaced in a regular expression, and only if that can't unbalance it. */
  pattern(text: string): Cleaned {
    return this.placeholders.replaceCopies(text, (secret) => isDistinctive(secret) && !/[\\/()[\]|]/.test(secret));
  }

  /** Identifiers and numbers stay, but a line of settings can be valid code too, and a formatter unquotes an object's keys. */
  code(text: string): Cleaned {
    const cleaned = text.includes('=') ? this.#replaceMatches(text, SETTING) : { source: text, removals: [] };
    const removals = [...cleaned.removals];
    const source = cleaned.source.replaceAll(LONG_PROPERTY, (word) => {
      if (!hasServicePrefix(word) && !(this.placeholders.removalOf(word) && isKey(word))) return word;
      const key = this.string(word);
      removals.push(...key.removals);
      return `'${key.source}'`;
    });
    return { source, removals };
  }

  #replaceNamed(text: string): Cleaned {
    return chain(this.#replaceLogins(text), [
      (source) => this.#replaceMatches(source, [PRIVATE_KEY, () => true], 'PRIVATE KEY'),
      ...NAMED_VALUES.map((named) => (source: string) => this.#replaceMatches(source, named)),
    ]);
  }

  #replaceLogins(text: string): Cleaned {
    const source = replaceLogins(text, (password) => {
      // Elsewhere, the program has this password without its percent-encoding.
      const decoded = new URLSearchParams(`=${password.replaceAll(/[+&]/g, encodeURIComponent)}`).get('')!;
      const [placeholder] = [decoded, password].map((form) => this.placeholders.replace(form, { kind: 'copy' }));
      return placeholder!;
    });
    return { source, removals: source === text ? [] : [{ kind: 'login' }] };
  }

  #replaceMatches(text: string, [pattern, isSecretValue]: NamedValue, fixedName?: string): Cleaned {
    const removals: Removal[] = [];
    const source = text.replaceAll(pattern, (value, captured: string) => {
      const name = fixedName ?? (captured || 'password');
      if (/\$\{|process\.env/.test(value) || !isSecretValue(name, value)) return value;
      const placeholder = this.placeholders.replace(value, { kind: 'value', name });
      if (placeholder !== value) removals.push({ kind: 'value', name });
      return placeholder;
    });
    return { source, removals };
  }
}

function chain(first: Cleaned, steps: readonly ((source: string) => Cleaned)[]): Cleaned {
  return steps.reduce<Cleaned>(({ source, removals }, step) => {
    const next = step(source);
    return { source: next.source, removals: removals.concat(next.removals) };
  }, first);
}

function dropSuspectLines(text: string): Cleaned {
  const source = text.replaceAll(COMMENT_LINE, (line, start: string, words: string) =>
    hasCredential(words) ? start + PLACEHOLDER + line.slice(line.trimEnd().length) : line,
  );
  return { source, removals: source === text ? [] : [{ kind: 'suspect-comment' }] };
}
