import type { Action } from './action.ts';
import { append, appliedActions, seek, type History } from './history.ts';

/** The current step and the last one. */
export interface Position {
  readonly position: number;
  readonly length: number;
}

/** Steps inside the result of an action, such as the lines of a script. */
export interface Substeps<Shown> {
  /** The continuous action that jumps to a substep. Its only argument is the substep's number. */
  readonly action: string;
  of(shown: Shown): Position;
}

/** Maps Back, Forward and step numbers onto a history. Each action is one step, and so is each substep. */
export class Stepping<Shown> {
  readonly #substeps: Substeps<Shown> | undefined;

  constructor(substeps: Substeps<Shown> | undefined) {
    this.#substeps = substeps;
  }

  position(history: History, shown: Shown): Position {
    const inner = this.#substeps?.of(shown) ?? { position: 0, length: 0 };
    return {
      position: this.#countActions(appliedActions(history)) + inner.position,
      length: this.#countActions(history.log) + inner.length,
    };
  }

  goTo(history: History, step: number): History {
    if (!this.#substeps) return seek(history, step);
    const substep = Math.max(step - this.#countActions(appliedActions(history)), 0);
    return append(history, [{ name: this.#substeps.action, args: [substep] }], () => true);
  }

  /** Undoes the last action if the reader has not stepped since, or is at the first substep. Otherwise steps back. */
  back(history: History, step: number): History {
    const actions = appliedActions(history);
    const last = actions.findLastIndex((action) => !this.#isSubstep(action));
    const isUndo = last === actions.length - 1 || step === this.#countActions(actions);
    return isUndo ? seek(history, last) : this.goTo(history, step - 1);
  }

  /** Redoes an undone action together with the stepping that followed it. Otherwise steps forward. */
  forward(history: History, step: number): History {
    const { log, position } = history;
    if (position === log.length) return this.goTo(history, step + 1);
    const next = log.findIndex((action, index) => index > position && !this.#isSubstep(action));
    return seek(history, next === -1 ? log.length : next);
  }

  #isSubstep({ name }: Action): boolean {
    return name === this.#substeps?.action;
  }

  #countActions(actions: readonly Action[]): number {
    return actions.filter((action) => !this.#isSubstep(action)).length;
  }
}
