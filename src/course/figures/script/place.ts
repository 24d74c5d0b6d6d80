/** Names a position in a script's trace in a way that survives BullMQ adding or removing a line. Links store these. */
import { positionAfter, sentBefore, type ScriptRun } from './run-script.ts';

/** How many of the tour's stops have passed, then how many commands since that stop, then how many lines since that. */
export type Place = readonly [stops: number, commands: number, lines: number];

export interface Tour {
  readonly run: ScriptRun;
  /** In order. The last is at the end of the script. */
  readonly stops: readonly { readonly position: number }[];
}

/** The end of any script, however many stops its tour has. */
const END: Place = [99, 0, 0];

export function placeOf({ run, stops }: Tour, position: number): Place {
  if (position >= run.trace.steps.length) return END;
  const passed = stops.filter((stop) => stop.position <= position).length;
  const start = stops[passed - 1]?.position ?? 0;
  const sent = sentBefore(run, position);
  const commands = sent - sentBefore(run, start);
  return [passed, commands, position - (commands === 0 ? start : positionAfter(run, sent - 1))];
}

/** If the script has become shorter, a place stays before the next command and goes no further than the next stop. */
export function positionOf({ run, stops }: Tour, [passed, commands, lines]: Place): number {
  const nextStop = stops[passed];
  if (!nextStop) return run.trace.steps.length;
  const start = stops[passed - 1]?.position ?? 0;
  const from = commands === 0 ? start : positionAfter(run, sentBefore(run, start) + commands - 1);
  return Math.min(from + lines, Math.max(from, positionAfter(run, sentBefore(run, from)) - 1), nextStop.position);
}
