/** Keeps the log's last action in step with the player, so that whatever comes next starts from what is shown. */
import type { Action, Pause } from './action.ts';
import type { AnyScenario } from './scenario.ts';

export interface PlayerPosition {
  /** Undefined at the final frame. */
  readonly pause: Pause | undefined;
  readonly isPlaying: boolean;
}

export class Pauses {
  readonly #scenario: AnyScenario;
  /** Each paused action without its pause. Frames compares actions by identity, so each is only made once. */
  readonly #whole = new WeakMap<Action, Action>();
  /** Returns undefined if there is no player, or if it has not caught up with the log. */
  locatePlayer: () => PlayerPosition | undefined = () => undefined;

  constructor(scenario: AnyScenario) {
    this.#scenario = scenario;
  }

  /** The last action as far as it has played. If `next` repeats it, it is completed instead. */
  readonly mark = (last: Action, next?: Action): Action => {
    const position = this.locatePlayer();
    if (!position) return last;
    const isCompleted = next?.name === last.name && !this.#scenario.actions[last.name]!.continuesOnRepeat;
    return this.#withPause(last, isCompleted ? undefined : position.pause);
  };

  /** The log for a link. An action that is still playing is left whole, because its result is about to be shown. */
  asShown(log: readonly Action[]): readonly Action[] {
    const position = this.locatePlayer();
    if (!position || log.length === 0) return log;
    return this.#endingIn(log, position.isPlaying ? undefined : position.pause);
  }

  /** The log with its last action left whole, so that the player can resume it. */
  resumable(log: readonly Action[]): readonly Action[] {
    return log.at(-1)?.pause ? this.#endingIn(log, undefined) : log;
  }

  #endingIn(log: readonly Action[], pause: Pause | undefined): readonly Action[] {
    return [...log.slice(0, -1), this.#withPause(log.at(-1)!, pause)];
  }

  #withPause(action: Action, pause: Pause | undefined): Action {
    if (pause?.moment === action.pause?.moment && pause?.time === action.pause?.time) return action;
    const { name, args } = action;
    if (pause) return { name, args, pause };
    if (!this.#whole.has(action)) this.#whole.set(action, { name, args });
    return this.#whole.get(action)!;
  }
}
