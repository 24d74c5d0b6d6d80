/** Recognises a chosen password by its shape, because code can pass one around in too many ways to follow. */
import { group } from 'd3-array';
import { withoutStandIns, type Markers } from './markers.ts';
import type { ParsedCode } from './parse.ts';
import { isIdName } from './recognise.ts';
import { isGeneratedId, withoutLeadingWords } from './shapes.ts';

/** All of a string, or what follows the user in `user:password`. It has no space, slash, colon or double quote. */
const CANDIDATE = /^(?:([\w.-]+):)?([!#-.0-9;-~]{8,20})$/;
/** An email address, a file's name, a colour, a pattern for keys, or a template with an interpolation. */
const NOT_A_PASSWORD = /^(?:[\w.+-]+@)?[\w.+-]+\.[a-z][a-z\d]{1,3}$|^#[\da-f]+$|\*$|\$\{_\}/;
/** Names don't have these characters. */
const SYMBOL = /[!@#$%^&*?]/;
/** One word and a number, or a capital and two digits. */
const MIXED = /^[A-Z]?[a-z]+\d+$|^(?=.*[A-Z]).*\d.*\d/;
/** Shorter stems, such as the `v` of `v2`, are shared by unrelated words. */
const MIN_STEM = 3;

const stemOf = (word: string): string => /^[A-Za-z]*/.exec(word)![0];

/** Marks the strings in one program that are mixed as login forms demand, such as `Mysql@2021` and `letmein99`. */
export class ChosenPasswords {
  /** The program's words, by the letters that they start with. */
  readonly #byStem: ReadonlyMap<string, readonly string[]>;
  readonly #identifiers: ReadonlySet<string>;
  readonly #ids = new Set<string>();

  /** @param program the text that can affect the run, so no comments or unused settings */
  constructor(program: string, files: readonly ParsedCode[]) {
    this.#byStem = group(new Set(program.match(/[A-Za-z][\w-]*/g)), stemOf);
    this.#identifiers = new Set(
      files.flatMap(({ source, spans }) =>
        spans.flatMap(({ kind, from, to }) => (kind === 'code' && source.slice(from, to).match(/\w{8,}/g)) || []),
      ),
    );
  }

  /** Stops a value that the code names as an id from being taken for a password, wherever the code repeats it. */
  keepId(value: string): void {
    const word = CANDIDATE.exec(value)?.[2];
    if (word && !SYMBOL.test(word)) this.#ids.add(withoutLeadingWords(word));
  }

  mark(text: string, markers: Markers): string {
    const [, user = '', word] = CANDIDATE.exec(text) ?? [];
    if (!word || !this.#isPassword(withoutStandIns(word))) return text;
    const isId = this.#ids.has(withoutLeadingWords(word)) || isIdName(user);
    return isId ? text : text.slice(0, -word.length) + markers.mark(word);
  }

  #isPassword(word: string): boolean {
    if (word.length < 8 || !/[a-z]/.test(word) || !/\d/.test(word)) return false;
    if (NOT_A_PASSWORD.test(word) || isGeneratedId(word)) return false;
    return SYMBOL.test(word) || (MIXED.test(word) && !this.#hasOtherSpelling(word));
  }

  /**
   * Whether the program also has this word as an identifier, or has a similar one, as `player10` has in `player${i}`.
   * Those can't be replaced along with the string, so the recipient's run would differ.
   */
  #hasOtherSpelling(word: string): boolean {
    const stem = stemOf(word);
    return this.#identifiers.has(word) || (stem.length >= MIN_STEM && (this.#byStem.get(stem)?.length ?? 0) > 1);
  }
}
