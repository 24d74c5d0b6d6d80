import type { TranscriptEntry } from './frame.ts';
import { Frames, type Shown } from './frames.ts';
import { decodeLog, encodeLog } from './figure-link.ts';
import { linkOfState } from './rebuild.ts';
import type { Action } from './action.ts';
import type { ActionArgs, AnyScenario, Scenario } from './scenario.ts';
import type { Replayed } from './replayable.ts';
import { TimeMachine, type View } from './time-machine.ts';

/** A figure’s snapshot to render. */
export type ReplayView<State> = View<Shown<State>>;

/** The time machine of one figure. */
export class Replay<State, Actions extends ActionArgs<Actions>> extends TimeMachine<Shown<State>> {
  readonly #scenario: Scenario<State, Actions>;
  readonly #frames: Frames<State, Actions>;
  readonly #opening: readonly Action[];

  /** @param opening link text of the state to start from @throws if it cannot be replayed */
  constructor(scenario: Scenario<State, Actions>, opening = '') {
    const decoded = decodeLog(scenario, opening);
    if (decoded.problem !== undefined)
      throw new Error(`${scenario.id} cannot start with “${opening}”: ${decoded.problem}`);
    const frames = new Frames(scenario);
    const fromOpening = ({ shown, stopped }: Replayed<Shown<State>>): Replayed<Shown<State>> => ({
      shown,
      stopped: stopped && { ...stopped, at: stopped.at - decoded.log.length },
    });
    const start = frames.replaySync(decoded.log);
    if (start.stopped) throw new Error(`${scenario.id} cannot start with “${opening}”: ${start.stopped.why}`);
    const { substeps } = scenario;
    super(
      {
        replay(log) {
          const replayed = frames.replay([...decoded.log, ...log]);
          return replayed instanceof Promise ? replayed.then(fromOpening) : fromOpening(replayed);
        },
        describe: ({ frame }) => frame.sentence,
        isContinuous({ name, args }, previous) {
          const continuous = (scenario as AnyScenario).actions[name]?.continuous ?? false;
          return continuous === 'per-target' ? args[0] === previous.args[0] : continuous;
        },
        encode: encodeLog,
        decode: (link) => decodeLog(scenario, link),
        linkName: 'The link to this figure',
        substeps: substeps && { action: substeps.action, of: ({ frame }) => substeps.of(frame.state) },
      },
      { log: [], shown: start.shown },
    );
    this.#scenario = scenario;
    this.#frames = frames;
    this.#opening = decoded.log;
  }

  /** Runs an action and announces the result. */
  readonly act = <Name extends keyof Actions & string>(name: Name, ...args: Actions[Name]): void => {
    this.do([{ name, args }]);
  };

  /** Link text for a playground session with the current keys. */
  readonly session = (): string => {
    this.#catchUp();
    return linkOfState(this.#frames.redis, this.#scenario.now?.(this.view().frame.state));
  };

  /** Link text that includes the opening, for a page that starts without it. */
  readonly linkWithOpening = (): string => encodeLog(this.#logWithOpening());

  /** The start and each applied step; with substeps, the current one and every command before it. */
  readonly transcript = (): readonly TranscriptEntry[] => {
    const { frame } = this.view();
    const { substeps } = this.#scenario;
    if (substeps) return [{ sentence: frame.sentence, exchanges: substeps.sent(frame.state) }];
    this.#catchUp();
    return this.#frames.transcript.slice(this.#scenario.finish ? 0 : this.#opening.length);
  };

  /** A refused action may have left the simulator behind the view. */
  #catchUp(): void {
    if (!this.view().isBusy) void this.#frames.replay(this.#logWithOpening());
  }

  #logWithOpening(): readonly Action[] {
    return [...this.#opening, ...this.log()];
  }
}
