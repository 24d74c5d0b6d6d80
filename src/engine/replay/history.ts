import type { Action } from './action.ts';

/** An undo history. Going back keeps the rest of the log for going forward. */
export interface History {
  readonly log: readonly Action[];
  /** How many actions of the log are applied. */
  readonly position: number;
  /** Set by a phrase or a restart, and cleared by the reader's next step. `undo` restores the history that it replaced. */
  readonly replacement?: { readonly undo: (() => History) | undefined };
}

/** A history with the whole log applied. */
export function historyOf(log: readonly Action[]): History {
  return { log, position: log.length };
}

export function appliedActions({ log, position }: History): readonly Action[] {
  return log.slice(0, position);
}

/**
 * Appends actions at the current position and discards any that were undone.
 * @param isContinuous whether an action replaces the previous one of the same name
 */
export function append(
  history: History,
  actions: readonly Action[],
  isContinuous: (action: Action, previous: Action) => boolean,
): History {
  const log = [...appliedActions(history)];
  for (const action of actions) {
    const previous = log.at(-1);
    if (previous?.name === action.name && isContinuous(action, previous)) log.pop();
    log.push(action);
  }
  return historyOf(log);
}

/** Replaces the last applied action. If that changes it, any actions that were undone are discarded. */
export function replaceLast(history: History, replace: (last: Action) => Action): History {
  const last = history.log[history.position - 1];
  const replacement = last && replace(last);
  if (replacement === last) return history;
  return { ...history, log: appliedActions(history).with(history.position - 1, replacement!) };
}

/** Applies the first `position` actions, clamped to the log. */
export function seek(history: History, position: number): History {
  return { ...history, position: Math.min(Math.max(position, 0), history.log.length) };
}

/** The length of the longest common prefix, comparing by identity. */
export function commonPrefix<T>(a: readonly T[], b: readonly T[]): number {
  let length = 0;
  while (length < a.length && length < b.length && a[length] === b[length]) length += 1;
  return length;
}
