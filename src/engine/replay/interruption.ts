/** Ends an action at the moment at which the reader interrupted it. */
import type { Pause } from './action.ts';
import type { AnyScenario, MomentSpec, Result, Step } from './scenario.ts';

/** Unwinds the action's own code, which is written as if it always ran to its end. */
class Interruption<State> extends Error {
  readonly result: Result<State>;

  constructor(result: Result<State>) {
    super('The reader interrupted this action');
    this.result = result;
  }
}

/** Runs a step only as far as a pause. It runs to its end if that moment is locked or never comes. */
export function runUntil<State>(pause: Pause, step: Step<State>, { interrupt }: AnyScenario): Step<State> {
  return (context) => {
    let index = 0;
    let latest: Omit<Result<State>, 'state'> = { sentence: '' };
    function moment(spec: MomentSpec<State>): void {
      latest = { sentence: spec.sentence ?? latest.sentence, time: spec.time ?? latest.time };
      if (index++ === pause.moment && !spec.lock) throw new Interruption({ ...latest, state: spec.state });
      context.moment(spec);
    }
    try {
      return step({ ...context, moment });
    } catch (error) {
      if (!(error instanceof Interruption)) throw error;
      const { result } = error as Interruption<State>;
      if (!interrupt) return result;
      const time = Math.max(Math.floor(pause.time ?? 0), result.time ?? 0);
      return { ...result, state: interrupt({ state: result.state, prepare: context.prepare }, time) as State };
    }
  };
}
