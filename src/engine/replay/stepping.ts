import type { Action } from './action.ts';
import { append, appliedActions, seek, type History } from './history.ts';

/** The current step and the last one. */
export interface Position {
  readonly position: number;
  readonly length: number;
}

/** Steps inside the result of an action, such as the lines of a script. */
export interface Substeps<Shown> {
  /** The names of the continuous actions that jump to a substep. */
  readonly actions: readonly string[];
  /** The action that jumps to a substep, which may be past the last one. */
  jumpTo(shown: Shown, substep: number): Action;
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

  goTo(history: History, step: number, shown: Shown): History {
    if (!this.#substeps) return seek(history, step);
    const substep = Math.max(step - this.#countActions(appliedActions(history)), 0);
    return append(history, [this.#substeps.jumpTo(shown, substep)], () => true);
  }

  /** Undoes the last action if the reader has not stepped since, or is at the first substep. Otherwise steps back. */
  back(history: History, step: number, shown: Shown): History {
    const actions = appliedActions(history);
    const last = actions.findLastIndex((action) => !this.#isSubstep(action));
    const isUndo = last === actions.length - 1 || step === this.#countActions(actions);
    return isUndo ? seek(history, last) : this.goTo(history, step - 1, shown);
  }

  /** Redoes an undone action together with the stepping that followed it. Otherwise steps forward. */
  forward(history: History, step: number, shown: Shown): History {
    const { log, position } = history;
    if (position === log.length) return this.goTo(history, step + 1, shown);
    const next = log.findIndex((action, index) => index > position && !this.#isSubstep(action));
    return seek(history, next === -1 ? log.length : next);
  }

  #isSubstep({ name }: Action): boolean {
    return this.#substeps?.actions.includes(name) ?? false;
  }

  #countActions(actions: readonly Action[]): number {
    return actions.filter((action) => !this.#isSubstep(action)).length;
  }
}
