import { sequentialAliases } from '#engine/diagnosis/index.ts';
import { PLACEHOLDER } from '#lib/url-login.ts';
import { prefixOf, withoutPrefix } from './shapes.ts';

/** Something that was taken out of a file. */
export interface Removal {
  readonly kind: 'value' | 'key' | 'copy' | 'login' | 'unused' | 'comment' | 'suspect-comment';
  /** The setting, property or variable that held it. For a key, this is its placeholder. */
  readonly name?: string;
}

export interface Cleaned {
  readonly source: string;
  readonly removals: readonly Removal[];
}

const IS_PLACEHOLDER = new RegExp(`^(?:${PLACEHOLDER}|[\\w.-]{0,40}${PLACEHOLDER}-\\d+x*)$`);
const PLACEHOLDER_START = new RegExp(`${PLACEHOLDER}-\\d+x*`, 'y');
const PLACEHOLDERS = new RegExp(PLACEHOLDER_START, 'g');
/** Code often checks the length of a key that is at least this long. */
const LONG_KEY = 16;
/** A shorter secret could appear in other text by chance. */
const MIN_COPY = 6;

/** Numbers a program's secrets, so that equal values stay equal and different ones stay different. */
export class Placeholders {
  readonly #aliasOf = sequentialAliases(PLACEHOLDER);
  /** By the secret, without its prefix. */
  readonly #found = new Map<string, { readonly placeholder: string; readonly removal: Removal }>();
  /** The secrets' lengths, longest first, by a hash of their start. This keeps the search for copies linear. */
  readonly #lengths = new Map<number, number[]>();

  /** How many different secrets have been found. */
  get size(): number {
    return this.#found.size;
  }

  /**
   * Returns the placeholder for a secret. A placeholder stands for itself, so a link can be shared again.
   * @param found how it was found, which {@link removalOf} returns
   */
  replace(secret: string, found: Removal): string {
    if (IS_PLACEHOLDER.test(secret)) return secret;
    const prefix = prefixOf(secret);
    const body = secret.slice(prefix.length);
    if (!this.#found.has(body)) {
      const placeholder = this.#aliasOf(body).padEnd(secret.length >= LONG_KEY ? body.length : 0, 'x');
      const removal: Removal = found.kind === 'key' ? { ...found, name: placeholder } : found;
      this.#found.set(body, { placeholder, removal });
      const start = hashStart(body, 0);
      const lengths = new Set(this.#lengths.get(start)).add(body.length);
      if (body.length >= MIN_COPY)
        this.#lengths.set(
          start,
          [...lengths].toSorted((a, b) => b - a),
        );
    }
    return prefix + this.#found.get(body)!.placeholder;
  }

  /** How a value was first found to be a secret, if it was. */
  removalOf(value: string): Removal | undefined {
    return this.#found.get(withoutPrefix(value))?.removal;
  }

  /** Replaces each known secret in a text. */
  replaceCopies(text: string, isWanted: (secret: string) => boolean): Cleaned {
    const removals: Removal[] = [];
    let source = '';
    let end = 0;
    for (let at = 0; this.size > 0 && at <= text.length - MIN_COPY; at += 1) {
      // A made-up secret such as `xxxxxxxx` also appears in placeholders.
      if (text[at] === PLACEHOLDER[0]) at = skipPlaceholder(text, at);
      const secret = this.#lengths
        .get(hashStart(text, at))
        ?.map((length) => text.slice(at, at + length))
        .find((candidate) => this.#found.has(candidate) && isWanted(candidate));
      if (secret === undefined) continue;
      const { placeholder, removal } = this.#found.get(secret)!;
      source += text.slice(end, at) + placeholder;
      removals.push(removal.kind === 'key' ? removal : { kind: 'copy' });
      end = at + secret.length;
      at = end - 1;
    }
    return { source: source + text.slice(end), removals };
  }
}

const hashStart = (text: string, at: number): number =>
  (text.charCodeAt(at) << 16) ^ (text.charCodeAt(at + 2) << 8) ^ text.charCodeAt(at + MIN_COPY - 1);

function skipPlaceholder(text: string, at: number): number {
  PLACEHOLDER_START.lastIndex = at;
  return PLACEHOLDER_START.test(text) ? PLACEHOLDER_START.lastIndex : at;
}

export const withoutPlaceholders = (text: string): string => text.replaceAll(PLACEHOLDERS, '');
