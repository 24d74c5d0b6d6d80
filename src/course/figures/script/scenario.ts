import { jobKey, MAIL, type Scripts } from '#engine/queue/index.ts';
import { commands as everyCommand, toText, type Budget } from '#engine/redis/index.ts';
import { whole, type Frame, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { describeStep } from './describe-step.ts';
import { renumber } from './numbered-steps.ts';
import { placeOf, positionOf, type Place } from './place.ts';
import { BEFORE_START, buildTour, OPENING_TEXT, type Stop } from './tour/build-tour.ts';
import { firstValues, watchedKeys, type Moment, type Walkthrough, type Values } from './walkthrough.ts';
import { positionAfter, runScript, sentBefore, type ScriptRun } from './run-script.ts';
import type { SourceLine } from './source-lines.ts';
import type { WalkthroughName } from './walkthroughs/index.ts';

interface Recording {
  /** The walkthrough's inputs. */
  readonly values: Values;
  readonly run: ScriptRun;
  readonly stops: readonly Stop[];
}

export interface ScriptState extends Recording {
  /** How many steps of the trace have run. */
  readonly position: number;
  /** The index of the tour's current stop, or `BEFORE_START`; undefined in the debugger. */
  readonly stop: number | undefined;
}

export type ScriptActions = {
  stop: readonly [index: number];
  /** Restarts the tour with new inputs, in field order. */
  rerun: readonly number[];
  /** Opens the debugger at a place. */
  at: Place;
  /** The same for older links, which have a step's number instead. */
  to: readonly [step: number];
  /** Restarts the debugger with new inputs, in field order. */
  job: readonly number[];
};

/** Places and stops past the end are clamped. */
const INDEX = whole(0, 9_999);

/** A traced script, shown as a tour or in a debugger. Back and Forward move by line only in the debugger. */
export function scriptScenario(
  walkthroughName: WalkthroughName,
  walkthrough: Walkthrough,
  scripts: Scripts,
  lines: readonly SourceLine[],
): Scenario<ScriptState, ScriptActions> {
  const names = Object.keys(walkthrough.fields);
  const params = Object.values(walkthrough.fields);
  const watched = watchedKeys(walkthrough);

  // Replays restart from the default inputs, so cache that run and the latest one. Hits cost the same budget.
  const cache: { readonly recording: Recording; readonly units: number }[] = [];
  function record(inputs: readonly number[], budget: Budget): Recording {
    const values = Object.fromEntries(names.map((name, index) => [name, inputs[index] ?? 0]));
    const hit = cache.find(({ recording }) => names.every((name) => recording.values[name] === values[name]));
    if (hit) {
      budget.spend(hit.units);
      return hit.recording;
    }
    const { spent } = budget;
    const run = runScript(walkthrough, scripts, values, budget);
    const recording = { values, run, stops: buildTour(walkthrough, run, lines) };
    cache.splice(1, 1, { recording, units: budget.spent - spent });
    return recording;
  }

  function showLine(context: ActionContext<unknown>, recording: Recording, target: number): Result<ScriptState> {
    const { run } = recording;
    const position = Math.min(target, run.trace.steps.length);
    restoreKeys(context, run, position, sentBefore(run, position) - 1);
    return { state: { ...recording, position, stop: undefined }, sentence: describeStep(run, position, lines) };
  }

  return {
    id: 'script',
    // A script may call any command.
    commands: () => everyCommand,
    watch: () => watched,
    substeps: {
      actions: ['at', 'to'],
      jumpTo: (state, position) => ({ name: 'at', args: placeOf(state, position) }),
      of: ({ position, stop, run }) =>
        stop === undefined ? { position, length: run.trace.steps.length } : { position: 0, length: 0 },
      sent: ({ position, run }) =>
        run.trace.commands.slice(0, sentBefore(run, position)).map(({ words, reply }) => ({ command: words, reply })),
    },
    start(context) {
      const recording = record(Object.values(firstValues(walkthrough)), context.budget);
      restoreKeys(context, recording.run, 0, undefined);
      return { state: { ...recording, position: 0, stop: BEFORE_START }, sentence: OPENING_TEXT };
    },
    actions: {
      stop: { params: [INDEX], run: (context, index) => showStop(context, context.state, index) },
      rerun: {
        params,
        continuous: true,
        run: (context, ...inputs) => showStop(context, record(inputs, context.budget), 0),
      },
      at: {
        params: [INDEX, INDEX, INDEX],
        continuous: true,
        run: (context, ...place) => showLine(context, context.state, positionOf(context.state, place)),
      },
      to: {
        params: [INDEX],
        continuous: true,
        run(context, step) {
          const position = renumber(walkthroughName, context.state.run, step, cache[0]!.recording.stops);
          return showLine(context, context.state, position);
        },
      },
      job: {
        params,
        continuous: true,
        run(context, ...inputs) {
          const recording = record(inputs, context.budget);
          return showLine(context, recording, openingOf(walkthrough, recording.run));
        },
      },
    },
    goals: [{ ...walkthrough.goal, isReached: (frame) => walkthrough.goal.isReached(momentOf(walkthrough, frame)) }],
  };
}

function showStop(context: ActionContext<unknown>, recording: Recording, index: number): Result<ScriptState> {
  const stop = Math.min(index, recording.stops.length - 1);
  const { position, command, text } = recording.stops[stop]!;
  restoreKeys(context, recording.run, position, command);
  return { state: { ...recording, position, stop }, sentence: text };
}

function momentOf({ job }: Walkthrough, { state: { values, run, position, stop }, keys }: Frame<ScriptState>): Moment {
  const { steps, reply } = run.trace;
  const hasEnded = position === steps.length;
  return {
    values,
    members: (part) =>
      [...keys.sortedSet(MAIL[part]).map(({ member }) => member), ...keys.list(MAIL[part])].map(toText),
    scores: (part) => keys.sortedSet(MAIL[part]).map(({ score }) => score),
    field: (name) => job && keys.hash(jobKey(MAIL, job)).find(([field]) => field === name)?.[1],
    hasEnded,
    isDebugging: stop === undefined,
    reply: hasEnded ? reply : undefined,
  };
}

/** Where the debugger restarts: the end, if the script never sends the command in question. */
function openingOf({ opensAfter }: Walkthrough, run: ScriptRun): number {
  if (!opensAfter) return 0;
  const index = run.trace.commands.findIndex(({ words: [command = '', key = ''] }) => opensAfter(command, key));
  return index === -1 ? run.trace.steps.length : positionAfter(run, index);
}

/** Rebuilds the keys at a position. @param shown the index of the command to put in the command line, if any */
function restoreKeys(
  { prepare, send }: ActionContext<unknown>,
  run: ScriptRun,
  position: number,
  shown: number | undefined,
): void {
  const sent = run.trace.commands.slice(0, sentBefore(run, position)).map(({ words }) => words);
  prepare('FLUSHALL');
  for (const [index, words] of [...run.before, ...sent].entries())
    (index - run.before.length === shown ? send : prepare)(...words);
}
