import { replaceLogins } from '#lib/url-login.ts';
import type { ChosenPasswords } from './chosen-passwords.ts';
import { listIdWords, markKeys } from './keys.ts';
import { Markers } from './markers.ts';
import { FIELD, NAMED_VALUES, PRIVATE_KEY, SETTING, type NamedValue } from './named-values.ts';
import { hasServicePrefix, isDistinctive, isKey } from './shapes.ts';

/** The length of the shortest text that can hold a secret, such as `pw=a`. */
const MIN_TEXT = 4;

const LONG_PROPERTY = /(?<![\w$.])\w{16,}(?=:)/g;

/** Marks the secrets in the different kinds of text in one program. */
export class TextScanner {
  readonly markers = new Markers();
  /** Secrets that the code compares with a secret's name, so that even a plain word must be replaced in every string. */
  readonly compared = new Set<string>();
  readonly #ids = new Set<string>();
  /** A program is cleaned more than once, and this part of the result doesn't change. */
  readonly #withoutNamed = new Map<string, string>();
  readonly #passwordNames: ReadonlySet<string>;
  readonly #chosenPasswords: ChosenPasswords;

  /** @param passwordNames the names of the values that the program passes as a password */
  constructor(passwordNames: ReadonlySet<string>, chosenPasswords: ChosenPasswords) {
    this.#chosenPasswords = chosenPasswords;
    this.#passwordNames = passwordNames;
  }

  /** The name by which to judge a value: what the program uses it for, if that is a password. */
  roleOf(name: string): string {
    return this.#passwordNames.has(name) ? 'password' : name;
  }

  /** Stops a value that the code names as an id from being taken for a secret, wherever the code repeats it. */
  keepId(value: string): void {
    for (const word of listIdWords(value)) this.#ids.add(word);
    this.#chosenPasswords.keepId(value);
  }

  /**
   * Marks URL logins, private keys, values that follow a secret's name, known secrets, generated keys and chosen passwords.
   * @param isWanted which of the known secrets to mark
   */
  string(text: string, isWanted = isDistinctive): string {
    if (text.length < MIN_TEXT) return text;
    if (!this.#withoutNamed.has(text)) this.#withoutNamed.set(text, this.#markNamed(text, PRIVATE_KEY));
    const marked = this.markers.markCopies(this.#withoutNamed.get(text)!, (secret) => isWanted(secret.text));
    return this.#chosenPasswords.mark(markKeys(marked, this.markers, this.#ids), this.markers);
  }

  /** A comment can't change the run, so a password that is a plain word goes too. */
  comment(text: string): string {
    return this.string(text, (secret) => !/^(?:password|secret)$/i.test(secret));
  }

  /** Only a known secret is marked in a regular expression, and only if replacing it can't unbalance the expression. */
  pattern(text: string): string {
    return this.markers.markCopies(text, (secret) => isDistinctive(secret.text) && !/[\\/()[\]|]/.test(secret.text));
  }

  /** Identifiers and numbers stay, but a line of settings can be valid code too, and a formatter unquotes an object's keys. */
  code(text: string): string {
    return (text.includes('=') ? this.#markMatches(text, SETTING) : text).replaceAll(LONG_PROPERTY, (word) =>
      hasServicePrefix(word) || (this.markers.isKnown(word) && isKey(word)) ? `'${this.string(word)}'` : word,
    );
  }

  /** Marks the logins and passwords inside a value that is replaced whole, so that the sender is asked about them too. */
  parts(secret: string): string {
    return /[=:\s]/.test(secret) ? this.#markNamed(secret, FIELD) : secret;
  }

  #markNamed(text: string, first: NamedValue): string {
    const withoutLogins = replaceLogins(
      text,
      (password) => {
        // Elsewhere, the program has this password without its percent-encoding.
        const decoded = new URLSearchParams(`=${password.replaceAll(/[+&]/g, encodeURIComponent)}`).get('')!;
        this.markers.mark(decoded);
        return this.markers.mark(password, decoded);
      },
      (user) => this.markers.markUser(user),
    );
    return [first, ...NAMED_VALUES].reduce((marked, named) => this.#markMatches(marked, named), withoutLogins);
  }

  #markMatches(text: string, [pattern, isSecretValue]: NamedValue): string {
    return text.replaceAll(pattern, (value, name: string) =>
      !/\$\{|process\.env/.test(value) && isSecretValue(this.roleOf(name), value) ? this.markers.mark(value) : value,
    );
  }
}
