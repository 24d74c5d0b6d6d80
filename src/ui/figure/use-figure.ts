import { Replay, type ActionArgs, type Frame, type ReplayView, type Scenario } from '#engine/replay/index.ts';
import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { Landings } from '../drawing/landings.ts';
import { usePrinting } from '../use-page.ts';
import type { ActionCall, FigureProps, PartProps } from './types.ts';
import { useFigureLinks } from './use-figure-links.ts';
import { usePlayback, type Playback } from './use-playback.ts';

export interface RunningFigure<State, Actions extends ActionArgs<Actions>> {
  readonly replay: Replay<State, Actions>;
  readonly view: ReplayView<State>;
  readonly playback: Playback<Frame<State>>;
  readonly landings: Landings;
  readonly parts: PartProps<State, Actions>;
  readonly run: (call: ActionCall<Actions>) => void;
  readonly isAtStart: boolean;
}

/** Runs a scenario for a card. The drawing, the sentence and the command all come from the player's one frame. */
export function useFigure<State, Actions extends ActionArgs<Actions>>(
  scenario: Scenario<State, Actions>,
  { id = scenario.id, opening, earlierOpening, simple }: FigureProps,
): RunningFigure<State, Actions> {
  const [replay] = useState(() => new Replay(scenario, opening, earlierOpening));
  const liveView = useSyncExternalStore(replay.subscribe, replay.view, replay.view);
  const [initialView] = useState(liveView);
  // The prose describes the initial state, so that is what is printed.
  const isPrinting = usePrinting();
  const view = isPrinting ? initialView : liveView;
  const playback = usePlayback(view);
  useLayoutEffect(() => replay.followPlayer(view.frame, playback.locate));
  useFigureLinks(id, replay);
  const [landings] = useState(() => new Landings());
  return {
    replay,
    view,
    playback,
    landings,
    parts: {
      frame: playback.frame,
      act: replay.act,
      isMidway: playback.index < playback.end,
      isBusy: view.isBusy,
      simple,
    },
    run: ([name, ...args]) => void replay.do([{ name, args }]),
    isAtStart: isPrinting || replay.log().length === 0,
  };
}
