import type { ActionArgs, ActionContext, ActionKind, Arg, Result, Scenario, Step } from '#engine/replay/index.ts';
import { simulate, type LabSimulation } from './lab-simulation.ts';

export interface LabState<Settings, Summary> {
  readonly settings: Settings;
  /** What BullMQ did with these settings. */
  readonly run: Summary;
}

interface SettingsAction<Settings, Args extends readonly Arg[]> extends Omit<ActionKind<unknown, Args>, 'run'> {
  readonly update: (settings: Settings, ...args: Args) => Settings;
}

interface LabScenarioDefinition<Settings, Summary, Actions extends ActionArgs<Actions>> extends Pick<
  Scenario<LabState<Settings, Summary>, Actions>,
  'id' | 'commands' | 'watch' | 'now' | 'goals' | 'guess'
> {
  readonly simulation: LabSimulation<Settings, Summary>;
  /** The default export of `virtual:lab-runs/ID`. */
  readonly prebuiltRuns: readonly unknown[];
  readonly actions: { readonly [Name in keyof Actions]: SettingsAction<Settings, Actions[Name]> };
  /** Replays the commands that matter on an empty simulator. Returns the status sentence, or the whole result. */
  readonly show: (context: ActionContext<LabState<Settings, Summary>>) => string | Result<LabState<Settings, Summary>>;
}

/** A scenario whose actions only change settings. BullMQ then runs once, however long the log is. */
export function labScenario<Settings, Summary, Actions extends ActionArgs<Actions>>({
  simulation,
  prebuiltRuns,
  actions,
  show,
  ...rest
}: LabScenarioDefinition<Settings, Summary, Actions>): Scenario<LabState<Settings, Summary>, Actions> {
  type State = LabState<Settings, Summary>;
  const keyOf = (settings: Settings): string => JSON.stringify(simulation.spec(settings));
  const runs = new Map(simulation.prebuilt.map((settings, index) => [keyOf(settings), prebuiltRuns[index] as Summary]));
  const stepTo =
    (state: State): Step<State> =>
    (context) => {
      const shown = show({ ...context, state });
      return typeof shown === 'string' ? { state, sentence: shown } : shown;
    };
  const kinds = Object.entries(actions as unknown as Record<string, SettingsAction<Settings, Arg[]>>).map(
    ([name, { update, ...kind }]): [string, ActionKind<State, Arg[]>] => [
      name,
      {
        ...kind,
        run: ({ state }, ...args) => ({ state: { ...state, settings: update(state.settings, ...args) }, sentence: '' }),
      },
    ],
  );
  return {
    ...rest,
    start: () => ({ state: { settings: simulation.prebuilt[0], run: prebuiltRuns[0] as Summary }, sentence: '' }),
    actions: Object.fromEntries(kinds) as unknown as Scenario<State, Actions>['actions'],
    finish({ settings }) {
      const key = keyOf(settings);
      const cached = runs.get(key);
      if (cached) return stepTo({ settings, run: cached });
      return simulate(simulation, settings).then((run) => {
        runs.set(key, run);
        return stepTo({ settings, run });
      });
    },
  };
}
