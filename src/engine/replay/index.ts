export type { Exchange, Frame, Moment, TranscriptEntry } from './frame.ts';
export type { KeyView } from './key-view.ts';
export { decodeLog, encodeLog } from './figure-link.ts';
export { numbersIn, oneOf, whole, type Domain, type OneOf, type Whole } from './domain.ts';
export { linkOfState, rebuild } from './rebuild.ts';
export { Replay, type ReplayView } from './replay.ts';
export type { Action, Arg } from './action.ts';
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
export { MAX_LINK } from '#lib/link-envelope.ts';
export type { Decoded, Replayable, Replayed } from './replayable.ts';
export type { Position } from './stepping.ts';
export { TimeMachine, type View } from './time-machine.ts';
