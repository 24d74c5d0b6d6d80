/**
 * The rules that find secrets run one after another, and a later one can swallow or drop what an earlier one found. So
 * they only leave markers, and `placeholders.ts` decides at the end what to write for those that remain.
 */
import { PLACEHOLDER } from '#lib/url-login.ts';
import { prefixOf, withoutPrefix } from './shapes.ts';

export interface Secret {
  /** What the marker stands for. A service's prefix is not part of it. */
  readonly text: string;
  /** The whole secret, which is the same for its encoded form and for a copy without its prefix. */
  readonly value: string;
  /** The user in a URL is only a secret there, so its copies stay. */
  readonly isUser?: boolean;
}

/** It has only letters and digits, so that every rule reads it as one word. */
const MARKER = String.raw`${PLACEHOLDER}0\d+z`;
const MARKERS = new RegExp(MARKER, 'g');
/** A program that came from a link already has placeholders. */
const STAND_IN = new RegExp(String.raw`(${MARKER}|${PLACEHOLDER}-\d+x*)`, 'g');
const IS_STAND_IN = new RegExp(String.raw`^(?:${MARKER}|${PLACEHOLDER}|[\w.-]{0,40}${PLACEHOLDER}-\d+x*)$`);
/** A shorter secret could appear in other text by chance. */
const MIN_COPY = 6;

/** The secrets that have been found in one program. */
export class Markers {
  /** By marker. */
  readonly #secrets = new Map<string, Secret>();
  /** By the secret's text. */
  readonly #markers = new Map<string, string>();
  /** The secrets' lengths, longest first, by a hash of their start. This keeps the search for copies linear. */
  readonly #lengths = new Map<number, number[]>();

  /** How many different secrets have been found. */
  get size(): number {
    return this.#markers.size;
  }

  /**
   * Returns the marker for a secret, after its prefix. A placeholder stands for itself, so a link can be shared again.
   * @param found may contain markers, which become part of this secret
   * @param decoded the value, if it was found in an encoded form
   */
  mark(found: string, decoded?: string): string {
    if (IS_STAND_IN.test(found)) return found;
    const whole = this.resolve(found, ({ text }) => text);
    const prefix = prefixOf(whole);
    const text = whole.slice(prefix.length);
    if (!this.#markers.has(text)) {
      this.#markers.set(text, this.#add({ text, value: decoded ?? whole }));
      const start = hashStart(text, 0);
      const lengths = [...new Set(this.#lengths.get(start)).add(text.length)].toSorted((a, b) => b - a);
      if (text.length >= MIN_COPY) this.#lengths.set(start, lengths);
    }
    return prefix + this.#markers.get(text)!;
  }

  markUser(user: string): string {
    return IS_STAND_IN.test(user) ? user : this.#add({ text: user, value: user, isUser: true });
  }

  /** Marks the known secrets in a text. */
  markCopies(text: string, isWanted: (secret: Secret) => boolean): string {
    if (this.size === 0) return text;
    return text
      .split(STAND_IN)
      .map((piece, index) => (index % 2 === 1 ? piece : this.#markPiece(piece, isWanted)))
      .join('');
  }

  isKnown(value: string): boolean {
    return this.#markers.has(withoutPrefix(value));
  }

  /** Replaces each marker in a text. */
  resolve(marked: string, replace: (secret: Secret) => string): string {
    return marked.replaceAll(MARKERS, (marker) => {
      const secret = this.#secrets.get(marker);
      return secret ? replace(secret) : marker;
    });
  }

  #add(secret: Secret): string {
    const marker = `${PLACEHOLDER}0${this.#secrets.size}z`;
    this.#secrets.set(marker, secret);
    return marker;
  }

  #markPiece(text: string, isWanted: (secret: Secret) => boolean): string {
    let marked = '';
    let end = 0;
    for (let at = 0; at <= text.length - MIN_COPY; at += 1) {
      const marker = this.#lengths
        .get(hashStart(text, at))
        ?.filter((length) => at + length <= text.length)
        .map((length) => this.#markers.get(text.slice(at, at + length)))
        .find((candidate) => candidate !== undefined && isWanted(this.#secrets.get(candidate)!));
      if (marker === undefined) continue;
      marked += text.slice(end, at) + marker;
      end = at + this.#secrets.get(marker)!.text.length;
      at = end - 1;
    }
    return marked + text.slice(end);
  }
}

const hashStart = (text: string, at: number): number =>
  (text.charCodeAt(at) << 16) ^ (text.charCodeAt(at + 2) << 8) ^ text.charCodeAt(at + MIN_COPY - 1);

/** Removes the markers and placeholders from a text. */
export const withoutStandIns = (text: string): string => text.replaceAll(STAND_IN, '');
