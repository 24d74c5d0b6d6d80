import { sequentialAliases } from '#engine/diagnosis/index.ts';
import { PLACEHOLDER } from '#lib/url-login.ts';

/** Something that was taken out of a file. `name` is the setting, property or variable that held it. */
export interface Removal {
  readonly kind: 'value' | 'login' | 'unused' | 'comment';
  readonly name?: string;
}

export interface Cleaned {
  readonly source: string;
  readonly removals: readonly Removal[];
}

const IS_PLACEHOLDER = new RegExp(`^${PLACEHOLDER}(?:-\\d+)?$`);

/** Numbers a program's secrets, so that equal values stay equal and different ones stay different. */
export class Placeholders {
  readonly #aliasOf = sequentialAliases(PLACEHOLDER);
  readonly #names = new Map<string, string>();

  /** Returns the placeholder for a secret. A placeholder stands for itself, so a link can be shared again. */
  replace(secret: string, name: string): string {
    if (IS_PLACEHOLDER.test(secret)) return secret;
    if (!this.#names.has(secret)) this.#names.set(secret, name);
    return this.#aliasOf(secret);
  }

  /** The name under which a value was first replaced, if it was. */
  nameOf(value: string): string | undefined {
    return this.#names.get(value);
  }
}
