import type { Action } from './action.ts';
import { decodeLog, encodeLog, isFromEarlierOpening } from './figure-link.ts';
import type { AnyScenario } from './scenario.ts';

/** The actions that come before the reader's own. Links from before they were changed keep the earlier ones. */
export class Openings {
  readonly #latest: readonly Action[];
  readonly #earlier: readonly Action[] | undefined;
  current: readonly Action[];

  /** Both openings are link text. @throws if either cannot be read */
  constructor(scenario: AnyScenario, latest: string, earlier: string | undefined) {
    function read(text: string): readonly Action[] {
      const { log, problem } = decodeLog(scenario, text);
      if (problem !== undefined) throw new Error(`${scenario.id} cannot start with “${text}”: ${problem}`);
      return log;
    }
    this.current = this.#latest = read(latest);
    this.#earlier = earlier === undefined ? undefined : read(earlier);
  }

  /** Switches to the opening that a link replays on. */
  chooseFor(link: string): void {
    this.current = (isFromEarlierOpening(link) && this.#earlier) || this.#latest;
  }

  /** Saves the current opening. @returns a function that restores it */
  readonly save = (): (() => void) => {
    const { current } = this;
    return () => void (this.current = current);
  };

  /** Link text that replays a log on the current opening. */
  encode(log: readonly Action[]): string {
    return encodeLog(log, this.#earlier !== undefined && this.current === this.#latest);
  }
}
