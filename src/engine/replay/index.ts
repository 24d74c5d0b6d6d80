/** Replays a log of actions into frames, with undo and links. */
export { MAX_LINK } from '#lib/link-envelope.ts';
export type { Action, Arg, Pause } from './action.ts';
export { numbersIn, oneOf, whole, type Domain, type OneOf, type Whole } from './domain.ts';
export { escapeBytes, unescapeBytes } from './escape.ts';
export { decodeLog, encodeLog } from './figure-link.ts';
export type { Exchange, Frame, Moment, TranscriptEntry } from './frame.ts';
export { commonPrefix, historyOf, type History } from './history.ts';
export { KeyView } from './key-view.ts';
export { linkOfState, rebuild } from './rebuild.ts';
export type { PlayerPosition } from './pauses.ts';
export { chooseGoals } from './goals.ts';
export { Replay, type ReplayView } from './replay.ts';
export type { Decoded, Replayable, Replayed } from './replayable.ts';
export type {
  ActionArgs,
  ActionContext,
  ActionKind,
  AnyScenario,
  Goal,
  Guess,
  MomentSpec,
  Result,
  Scenario,
  Step,
} from './scenario.ts';
export { clockAction, commandAction, encodeSession, noteAction } from './session-link.ts';
export { hasMisplacedLogin, isDisguisedShellLine, shareSession } from './share-session.ts';
export { isShareable, LEFT_OUT, passesForData } from './shareable.ts';
export { SHELL_ADVICE } from './shell-syntax.ts';
export { TimeMachine, type View } from './time-machine.ts';
