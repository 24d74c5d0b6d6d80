/** Follows the browser's undo history of the formula's field, which restores a text but not its settings. */
import type { FormulaEdit } from '../ScoreCard.tsx';
import { NO_SETTINGS } from './question.ts';
import type { Saved } from './saved-text.ts';

interface Entry {
  readonly saved: Saved;
  /** Counts the times that the whole line has been replaced. Texts with the same count share their settings. */
  readonly formula: number;
}

export class EditHistory {
  #entries: Entry[] = [];
  #position = 0;

  /** Returns what to save after an edit to `current`, whose settings may have changed since the last edit. */
  follow(current: Saved, { text, isWhole, history }: FormulaEdit): Saved {
    this.#catchUp(current);
    const index = history ? this.#find(text, history) : -1;
    if (index >= 0) {
      this.#position = index;
      return this.#entries[index]!.saved;
    }
    // Another formula asks another question, so it starts without the settings of the one that it replaces.
    const { order, choices } = isWhole ? NO_SETTINGS : current.settings;
    const saved = { text, settings: { order, choices } };
    const formula = this.#entries[this.#position]!.formula + Number(isWhole);
    this.#entries = [...this.#entries.slice(0, ++this.#position), { saved, formula }];
    return saved;
  }

  #catchUp(current: Saved): void {
    const entry = this.#entries[this.#position];
    // The browser's undo stops at a text that the page put in the field.
    if (entry?.saved.text !== current.text) {
      [this.#entries, this.#position] = [[{ saved: current, formula: 0 }], 0];
      return;
    }
    const { order, choices } = current.settings;
    this.#entries = this.#entries.map((other) => {
      const { saved, formula } = other;
      if (other === entry) return { saved: current, formula };
      if (formula !== entry.formula) return other;
      return { saved: { ...saved, settings: { ...saved.settings, order, choices } }, formula };
    });
  }

  /** Finds the nearest entry with a text. The browser undoes a run of typing in one step, so it may be several away. */
  #find(text: string, history: 'undo' | 'redo'): number {
    const [entries, position] = [this.#entries, this.#position];
    const matches = [...entries.keys()].filter((index) => entries[index]!.saved.text === text);
    const [before, after] = [matches.findLast((index) => index < position), matches.find((index) => index > position)];
    if (history === 'redo') return after ?? before ?? -1;
    // Typing over a formula can pass through that formula's own text.
    const replaced = entries.findLastIndex(({ formula }) => formula < entries[position]!.formula);
    return matches.includes(replaced) ? replaced : (before ?? after ?? -1);
  }
}
