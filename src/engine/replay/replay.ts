import { AT_START } from './announcements.ts';
import type { Frame, TranscriptEntry } from './frame.ts';
import { Frames, type Shown } from './frames.ts';
import { decodeLog, encodeLog } from './figure-link.ts';
import { commonPrefix } from './history.ts';
import { Openings } from './openings.ts';
import { Pauses, type PlayerPosition } from './pauses.ts';
import { linkOfState } from './rebuild.ts';
import type { Action, Pause } from './action.ts';
import type { ActionArgs, AnyScenario, Scenario } from './scenario.ts';
import type { Replayed } from './replayable.ts';
import type { Pending } from './task-queue.ts';
import { TimeMachine, type View } from './time-machine.ts';

interface Playable<State> extends Shown<State> {
  /** Where the player starts, if the log ends in a pause. */
  readonly pausedAt: Pause | undefined;
}

/** A figure’s snapshot to render. */
export type ReplayView<State> = View<Playable<State>>;

function shared({ share }: AnyScenario, log: readonly Action[]): readonly Action[] {
  return share ? log.map(share) : log;
}

/** The time machine of one figure. */
export class Replay<State, Actions extends ActionArgs<Actions>> extends TimeMachine<Playable<State>> {
  readonly #scenario: Scenario<State, Actions>;
  readonly #frames: Frames<State, Actions>;
  readonly #openings: Openings;
  readonly #pauses: Pauses;

  /**
   * @param opening link text of the state to start from
   * @param earlierOpening the same for links that were made before `opening` was changed
   * @throws if an opening cannot be replayed
   */
  constructor(scenario: Scenario<State, Actions>, opening = '', earlierOpening?: string) {
    const openings = new Openings(scenario, opening, earlierOpening);
    const frames = new Frames(scenario);
    const pauses = new Pauses(scenario);
    const start = frames.replaySync(openings.current);
    if (start.stopped) throw new Error(`${scenario.id} cannot start with “${opening}”: ${start.stopped.why}`);
    const { substeps } = scenario;
    super(
      {
        replay(log) {
          const fromOpening = ({ shown, stopped }: Replayed<Shown<State>>): Replayed<Playable<State>> => ({
            shown: { ...shown, pausedAt: stopped ? undefined : log.at(-1)?.pause },
            stopped: stopped && { ...stopped, at: stopped.at - openings.current.length },
          });
          const replayed = frames.replay([...openings.current, ...pauses.resumable(log)]);
          return replayed instanceof Promise ? replayed.then(fromOpening) : fromOpening(replayed);
        },
        describe: ({ frame, moments, pausedAt }) => (moments[pausedAt?.moment ?? -1] ?? frame).sentence,
        markPause: pauses.mark,
        isContinuous({ name, args }, previous) {
          const continuous = (scenario as AnyScenario).actions[name]?.continuous ?? false;
          return continuous === 'per-target' ? args[0] === previous.args[0] : continuous;
        },
        encode: (log) => openings.encode(shared(scenario, pauses.asShown(log))),
        decode(link) {
          openings.chooseFor(link);
          return decodeLog(scenario, link);
        },
        saveOpening: openings.save,
        linkName: 'The link to this figure',
        substeps: substeps && {
          actions: substeps.actions,
          jumpTo: ({ frame }, substep) => substeps.jumpTo(frame.state, substep),
          of: ({ frame }) => substeps.of(frame.state),
        },
      },
      { log: [], shown: { ...start.shown, pausedAt: undefined } },
    );
    this.#scenario = scenario;
    this.#frames = frames;
    this.#openings = openings;
    this.#pauses = pauses;
  }

  /** Says how to find the player's position on its way to a final frame. Actions and links then start from there. */
  followPlayer(frame: Frame<State>, locate: () => PlayerPosition): void {
    this.#pauses.locatePlayer = () => (this.view().frame === frame ? locate() : undefined);
  }

  override readonly reset = (): Pending => {
    this.#openings.chooseFor('');
    return this.begin([], AT_START);
  };

  /** Runs an action and announces the result. */
  readonly act = <Name extends keyof Actions & string>(name: Name, ...args: Actions[Name]): void => {
    const action = { name, args };
    this.do([this.#scenario.admit?.(action) ?? action]);
  };

  /** Link text for a playground session with the current keys. */
  readonly session = (): string => {
    const log = this.#pauses.asShown(this.log());
    const { now } = this.#scenario;
    if (log.at(-1)?.pause && !this.#scenario.finish) {
      const frames = new Frames(this.#scenario);
      const { frame } = frames.replaySync([...this.#openings.current, ...log]).shown;
      return linkOfState(frames.redis, now?.(frame.state));
    }
    this.#catchUp();
    return linkOfState(this.#frames.redis, now?.(this.view().frame.state));
  };

  /** Link text that includes the opening, for a page that starts without it. */
  readonly linkWithOpening = (): string =>
    encodeLog([...this.#openings.current, ...shared(this.#scenario, this.#pauses.asShown(this.log()))]);

  /** Link text with everything that the reader typed. It is for their own storage, and never for sharing. */
  readonly privateLink = (): string => this.#openings.encode(this.#pauses.asShown(this.log()));

  /** The start and each applied step; with substeps, the current one and every command before it. */
  readonly transcript = (): readonly TranscriptEntry[] => {
    const { frame } = this.view();
    const { substeps } = this.#scenario;
    if (substeps) return [{ sentence: frame.sentence, exchanges: substeps.sent(frame.state) }];
    return this.#sharedFrames().transcript.slice(this.#scenario.finish ? 0 : this.#openings.current.length);
  };

  /** The frames that a recipient of the link gets. A reply can repeat its command, so a changed log is replayed. */
  #sharedFrames(): Frames<State, Actions> {
    const typed = this.#pauses.resumable(this.log());
    const log = shared(this.#scenario, typed);
    if (commonPrefix(log, typed) === log.length) {
      this.#catchUp();
      return this.#frames;
    }
    const frames = new Frames(this.#scenario);
    frames.replaySync([...this.#openings.current, ...log]);
    return frames;
  }

  /** A refused action may have left the simulator behind the view. */
  #catchUp(): void {
    if (!this.view().isBusy)
      void this.#frames.replay([...this.#openings.current, ...this.#pauses.resumable(this.log())]);
  }
}
