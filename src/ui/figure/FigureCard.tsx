import { Replay, type ActionArgs, type Scenario } from '#engine/replay/index.ts';
import { useCallback, useId, useLayoutEffect, useRef, useState, useSyncExternalStore, type ReactNode } from 'react';
import { Button, IconButton } from '../controls/index.ts';
import { LockContext } from '../controls/lock.ts';
import { Landings } from '../drawing/landings.ts';
import { HoldContext, LandingsContext } from '../drawing/stage-context.ts';
import { Prose } from '../Prose.tsx';
import { usePrinting } from '../use-page.ts';
import './card.css';
import { CommandLog } from './CommandLog.tsx';
import './dock.css';
import { FigureStage } from './FigureStage.tsx';
import { HistoryButtons } from './HistoryButtons.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { PlayButton } from './PlayButton.tsx';
import { describeToggle, Player } from './Player.tsx';
import { ShareMenu } from './ShareMenu.tsx';
import './short-window.css';
import { StatusLine } from './StatusLine.tsx';
import type { ActionCall, FigureDefinition, FigureProps, PartProps } from './types.ts';
import { useChallenges } from './use-challenges.ts';
import { useFigureLinks } from './use-figure-links.ts';
import { useGuess } from './use-guess.ts';
import { useHeldSlider } from './use-held-slider.ts';
import { useHold } from './use-hold.ts';
import { useKeptFocus } from './use-kept-focus.ts';
import { useOptionsPanel } from './use-options-panel.tsx';
import { usePlayback } from './use-playback.ts';

interface FigureCardProps<State, Actions extends ActionArgs<Actions>> extends Required<FigureProps> {
  readonly scenario: Scenario<State, Actions>;
  readonly definition: FigureDefinition<State, Actions>;
}

/** The card around every figure. The drawing, the sentence and the command all come from the player's one frame. */
export function FigureCard<State, Actions extends ActionArgs<Actions>>({
  id,
  opening,
  earlierOpening,
  scenario,
  definition,
}: FigureCardProps<State, Actions>): ReactNode {
  const { title, description, prompt, keyCommands, embed = scenario.id, play, Actions, Options, Tasks } = definition;
  const [replay] = useState(() => new Replay(scenario, opening, earlierOpening));
  const liveView = useSyncExternalStore(replay.subscribe, replay.view, replay.view);
  const [initialView] = useState(liveView);
  // The prose describes the initial state, so that is what is printed.
  const isPrinting = usePrinting();
  const view = isPrinting ? initialView : liveView;
  const isAtStart = isPrinting || replay.log().length === 0;
  const playback = usePlayback(view);
  const { frame, liveTime, stage } = playback;
  const isMidway = playback.index < playback.end;
  useLayoutEffect(() => replay.followPlayer(view.frame, playback.locate));
  const hold = useHold(replay, playback);
  const isLocked = frame.lock !== undefined;
  const isPlayMidway = isMidway && play !== undefined && replay.log().at(-1)?.name === play[0];
  const run = ([name, ...args]: ActionCall<Actions>): void => void replay.do([{ name, args }]);
  const restart = !isMidway && definition.startAgain?.(frame);

  const figure = useRef<HTMLElement>(null);
  const focusHandlers = useKeptFocus(figure);
  const isSettled = !useHeldSlider(figure) && !isMidway;
  useFigureLinks(id, replay);
  const [landings] = useState(() => new Landings());
  const challenges = useChallenges(scenario, isSettled ? frame : undefined, isAtStart, Tasks !== undefined, landings);
  const turn = view.announcement.turn + playback.seeks;
  // After a reset for a challenge, that challenge replaces the opening prompt or guess.
  const [isChallenged, setChallenged] = useState(false);
  if (isChallenged && !isAtStart) setChallenged(false);
  const isOpening = isAtStart && !isChallenged;
  const guess = useGuess(scenario.guess, replay, view.frame, isOpening);
  function restartForChallenge(): void {
    replay.reset();
    setChallenged(true);
  }
  const [copies, setCopies] = useState(0);
  const onCopied = useCallback(() => setCopies((count) => count + 1), []);
  const titleId = useId();

  const parts: PartProps<State, Actions> = {
    frame,
    act: replay.act,
    isMidway,
    isBusy: view.isBusy,
  };
  const options = useOptionsPanel(
    Options && (
      <LockContext value={isLocked}>
        <Options {...parts} />
      </LockContext>
    ),
  );

  return (
    <figure
      ref={figure}
      data-figure={scenario.id}
      data-step={view.position}
      data-sideways={('Drawing' in definition && !Tasks) || undefined}
      id={id}
      className="figure"
      aria-labelledby={titleId}
      translate="no"
      {...focusHandlers}
    >
      <figcaption>
        <strong id={titleId}>{title}</strong>{' '}
        <span className="visually-hidden">
          <Prose text={description} />
        </span>
      </figcaption>
      <div className="card-menus">
        <ShareMenu id={id} title={title} embed={embed} parameter={scenario.id} replay={replay} onCopied={onCopied} />
      </div>
      {Tasks && <Tasks challenges={challenges} open={replay.open} />}
      <div className="card-slot">
        <div className="card-view">
          <div className="dock-bar">
            <Button data-quiet data-dock-leave>
              Go to the figure
            </Button>
            <IconButton {...describeToggle(playback)} hidden={playback.end === 0} />
            <Button data-quiet data-dock-close>
              Close
            </Button>
          </div>
          <div data-stage data-scenery={definition.scenery} data-locked={isLocked || undefined} ref={stage}>
            <LandingsContext value={landings}>
              <HoldContext value={hold}>
                <LockContext value={isLocked}>
                  <FigureStage key={String(isPrinting)} definition={definition} liveTime={liveTime} {...parts} />
                </LockContext>
              </HoldContext>
            </LandingsContext>
          </div>
          <StatusLine
            view={view}
            sentence={frame.sentence}
            busyText={scenario.finish ? 'Running BullMQ…' : 'Replaying the steps…'}
            prompt={isOpening || definition.isIntroducing?.(frame) ? prompt : undefined}
            guess={guess}
            challenges={Tasks ? undefined : challenges}
            onRestart={restartForChallenge}
            onStartAgain={restart ? () => run(restart) : undefined}
            lock={frame.lock}
            isMidway={isMidway}
          />
        </div>
      </div>
      <LiveRegion
        turn={turn + challenges.completions}
        copies={copies}
        isWaiting={playback.isPlaying}
        sentences={
          isMidway
            ? [frame.sentence, frame.lock]
            : [
                guess.verdict?.text,
                view.announcement.text || (playback.seeks > 0 ? frame.sentence : ''),
                challenges.announcement,
              ]
        }
      />
      <div className="card-bar">
        <div className="card-actions">
          {play && <PlayButton onPlay={() => run(play)} toggle={isPlayMidway ? describeToggle(playback) : undefined} />}
          <LockContext value={isLocked}>
            <Actions {...parts} />
          </LockContext>
        </div>
        {definition.hasPlayer && <Player playback={playback} hasToggle={!isPlayMidway} />}
        <HistoryButtons view={view} replay={replay} />
      </div>
      <CommandLog
        exchanges={frame.exchanges}
        latestExchanges={playback.latestExchanges}
        pending={view.frame.exchanges.length - frame.exchanges.length}
        keyCommands={keyCommands}
        transcript={replay.transcript}
      >
        {options.button}
      </CommandLog>
      {options.panel}
      <noscript>
        <p>This is the figure’s initial state. Its controls need JavaScript.</p>
      </noscript>
    </figure>
  );
}
