import type { Budget, CommandTable, Send } from '#engine/redis/index.ts';
import type { Action, Arg } from './action.ts';
import type { Domain } from './domain.ts';
import type { Exchange, Frame } from './frame.ts';
import type { Substeps } from './stepping.ts';

/** Maps each action’s name to its argument types. */
export type ActionArgs<Actions> = { readonly [Name in keyof Actions]: readonly Arg[] };

/** The state outside Redis after an action, and a status sentence. Backticks in the sentence mark code. */
export interface Result<State> {
  readonly state: State;
  readonly sentence: string;
  /** The position on the figure's time axis. The playhead moves evenly from each moment's time to the next. */
  readonly time?: number | undefined;
}

/**
 * An instant in the middle of an action. It is shown until the next one. Unless it has a `lock`, the reader can end the
 * action here, and the next action then starts from this state.
 */
export interface MomentSpec<State> extends Omit<Result<State>, 'sentence'> {
  /** Defaults to the previous moment's, which must still be true. */
  readonly sentence?: string | undefined;
  /** How long to show it, in ms. Defaults to long enough to read a new sentence, or else to see a move. */
  readonly ms?: number | undefined;
  /** Labels compressed time, such as `59 min skipped`. */
  readonly skipped?: string | undefined;
  /** Inside something atomic: a sentence that tells the reader why the controls are unavailable. */
  readonly lock?: string | undefined;
}

export interface ActionContext<State> {
  readonly state: State;
  /** Runs a command and shows it in the command log. */
  readonly send: Send;
  /** Runs a command without showing it. */
  readonly prepare: Send;
  /** Records the keys and the commands so far as a frame for the player. @throws to end an interrupted action here */
  moment(this: void, moment: MomentSpec<State>): void;
  /** Commands spend this themselves. Charge any other heavy work to it. */
  readonly budget: Budget;
}

export type Step<State> = (context: ActionContext<State>) => Result<State>;

export interface ActionKind<State, Args extends readonly Arg[]> {
  readonly params: { readonly [Index in keyof Args]: Domain<Args[Index]> };
  /** For drags: replaces the previous action of this name; with `per-target`, only if the first argument matches. */
  readonly continuous?: true | 'per-target';
  /**
   * Shows the result straight away, as drags do. Any moments wait until the reader plays them. A function decides from
   * the state that the action leaves.
   */
  readonly immediate?: true | ((state: State) => boolean);
  /**
   * Repeating an action while it plays normally completes it first, so that every press counts. With this set, the
   * repeat continues from what is shown instead. Set it on a process that has no fixed number of steps.
   */
  readonly continuesOnRepeat?: true;
  readonly run: (context: ActionContext<State>, ...args: Args) => Result<State>;
}

/** A challenge for the reader. Its name is stored in progress. */
export interface Goal<State> {
  readonly name: string;
  /** An imperative sentence. */
  readonly text: string;
  /** An optional challenge, numbered separately. */
  readonly isExtra?: true;
  /** From the most subtle to the most explicit. */
  readonly hints?: readonly string[];
  /** Depends only on the frame, not on how the reader got there. */
  readonly isReached: (frame: Frame<State>) => boolean;
  /** Whether it has become impossible without starting again, so that the card can say so. */
  readonly needsReset?: (frame: Frame<State>) => boolean;
}

/** A question asked before the first action. Running `reveal` decides the answer. */
export interface Guess<State> {
  readonly question: string;
  /** Button labels by answer. */
  readonly answers: Readonly<Record<string, string>>;
  /** The actions that demonstrate the answer. */
  readonly reveal: readonly (readonly [name: string, ...args: readonly Arg[]])[];
  /** The right answer or answers, read from the result. */
  readonly right: (after: Frame<State>, before: Frame<State>) => string | readonly string[];
}

/** A figure’s behaviour, without its drawing. It must be deterministic. `State` holds whatever is not in Redis. */
export interface Scenario<State, Actions extends ActionArgs<Actions>> {
  /** The figure’s name in pages, links and tests. */
  readonly id: string;
  /** Extra commands, such as scripting. Called once per simulator. */
  readonly commands?: () => CommandTable;
  /** The keys that frames include. */
  readonly watch: (state: State) => readonly string[];
  /** The figure’s clock, if it has one, in Unix ms. */
  readonly now?: (state: State) => number;
  /** Defaults to one step per action. */
  readonly substeps?: Substeps<State> & {
    /** Every command up to the current substep. */
    readonly sent: (state: State) => readonly Exchange[];
  };
  /** Builds the first state. */
  readonly start: (context: Omit<ActionContext<State>, 'state'> & { readonly state: undefined }) => Result<State>;
  readonly actions: { readonly [Name in keyof Actions]: ActionKind<State, Actions[Name]> };
  /**
   * Turns a moment's state into one that the next action can start from. Defaults to leaving it as it is.
   * @param time where the playhead had got to, which may be between two moments. A link can make it too large.
   */
  readonly interrupt?: (context: Pick<ActionContext<State>, 'state' | 'prepare'>, time: number) => State;
  /** Replaces an action before it is logged. A link's actions skip this, so a new rule can't change what they do. */
  readonly admit?: (action: Action) => Action;
  /** Replaces an action that holds typed text which others mustn't see. The replacement must leave the same keys. */
  readonly share?: (action: Action) => Action;
  /** Easiest first. */
  readonly goals?: readonly Goal<State>[];
  /** The names of the goals, separated by spaces, for the embed and any page that doesn't choose. Defaults to all. */
  readonly defaultGoals?: string;
  readonly guess?: Guess<State>;
  /**
   * For results too slow to compute after every action. It receives the state at the end of the log, and the step that it
   * returns builds the frame on an empty simulator. For an opening, it must not return a promise.
   */
  readonly finish?: (state: State) => Step<State> | Promise<Step<State>>;
}

// oxlint-disable-next-line typescript/no-explicit-any -- actions take their arguments contravariantly
export type AnyScenario = Scenario<any, any>;
