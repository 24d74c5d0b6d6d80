import { Replay, type ActionArgs, type Frame, type Scenario } from '#replay/index.ts';
import { useEffect, useId, useMemo, useState, useSyncExternalStore, type CSSProperties, type ReactNode } from 'react';
import './figure.css';
import { FigureBoundary } from './figure/FigureBoundary.tsx';
import { Following, MemberTap, useFollowing } from './following.ts';
import { Goals, useGoals, useHints } from './Goals.tsx';
import { GuessAnswers, useGuess } from './Guess.tsx';
import { Quote } from './Quote.tsx';
import { Sentence } from './Sentence.tsx';
import { Steps } from './Steps.tsx';
import { Wire } from './Wire.tsx';
import { usePrinting } from './use-page.ts';

/** What each part of a figure is given. */
export interface PartProps<State, Actions extends ActionArgs<Actions>> {
  readonly frame: Frame<State>;
  /** Does something for the reader: the step is spoken. */
  readonly act: Replay<State, Actions>['act'];
  /** Does something for a timer: nothing is spoken. */
  readonly tick: Replay<State, Actions>['tick'];
  /** Answers the figure's guess; undefined when nothing is asked, or no longer. */
  readonly guess: ((answer: string) => void) | undefined;
}

export interface FigureProps {
  /** Needed where a page shows the same figure twice; also its name in links. Left out: the scenario's id. */
  readonly id?: string;
  /** Where this page wants the figure to start: a log in link text, such as `1.scoring-echomq`. */
  readonly opening?: string;
}

/** A figure, ready for a page. */
export interface FigureComponent {
  (props: FigureProps): ReactNode;
  readonly title: string;
}

type Part<State, Actions extends ActionArgs<Actions>> = (props: PartProps<State, Actions>) => ReactNode;

/** In px: one height for the whole session at one width. */
export type StageHeight = number | { readonly wide: number; readonly phone: number };

interface FigureParts<State, Actions extends ActionArgs<Actions>> {
  readonly title: string;
  /** Its address below `/embed/`. Left out: the scenario's id. */
  readonly embed?: string;
  /** What is seen, in a sentence, and one thing to try. */
  readonly caption: ReactNode;
  readonly height: StageHeight;
  /** Whether a drawing that outgrows its height is scrolled; one that never does says nothing. */
  readonly scrolls?: true;
  /** What can be seen, and taken hold of. */
  readonly Drawing: Part<State, Actions>;
  /** The main action, and those beside it. */
  readonly Actions: Part<State, Actions>;
  /** What the scenario is: how many workers, which kind of score. */
  readonly Settings?: Part<State, Actions>;
}

/**
 * Makes a figure of a scenario and its parts. Order and heights, steps, wire, link, goals, guess, what is followed and what
 * is spoken are here, the same for every figure.
 */
export function defineFigure<State, Actions extends ActionArgs<Actions>>(
  scenario: Scenario<State, Actions>,
  { title, embed = scenario.id, caption, height, scrolls, Drawing, Actions, Settings }: FigureParts<State, Actions>,
): FigureComponent {
  function LiveFigure({ id, opening }: { id: string; opening: string }): ReactNode {
    const [replay] = useState(() => new Replay(scenario, opening));
    const view = useSyncExternalStore(replay.subscribe, replay.view, replay.view);
    const [start] = useState(view);
    const printing = usePrinting();
    const shown = printing ? start : view;
    const { frame } = shown;
    useLinks(id, replay);
    const guess = useGuess(scenario.guess, replay, shown);
    const goals = useGoals(scenario, view.frame, view.announcement.turn + guess.right);
    const following = useFollowing(scenario, shown);
    const hints = useHints(scenario.goals, goals.reached, frame);
    const turn = view.announcement.turn + guess.turn + following.turn + hints.turn;
    const [copies, setCopies] = useState<readonly number[]>([]);
    const captionId = useId();
    const parts: PartProps<State, Actions> = { frame, act: replay.act, tick: replay.tick, guess: guess.answer };
    const tap = useMemo(
      () => ({ follow: following.follow, guess: scenario.guess?.answers ? undefined : guess.answer }),
      [following.follow, guess.answer],
    );
    return (
      <figure
        data-figure={scenario.id}
        data-guess={guess.answer && (scenario.guess?.answers ? 'buttons' : 'members')}
        id={id}
        aria-labelledby={captionId}
      >
        <figcaption>
          <strong id={captionId}>{title}.</strong> {caption}
        </figcaption>
        {scenario.goals && <Goals goals={scenario.goals} reached={goals.reached} hint={hints.give} />}
        <div
          className="figure-stage"
          data-stage
          data-scrolls={scrolls}
          style={heightStyle(height)}
          // What scrolls must be reachable by keyboard.
          {...(scrolls && { tabIndex: 0, role: 'group', 'aria-label': 'Drawing' })}
        >
          <Following value={following.followed}>
            <MemberTap value={tap}>
              {/* On paper a drawing of its own: nothing in it is on its way from where it was. */}
              <Drawing key={printing ? 'on paper' : 'live'} {...parts} />
            </MemberTap>
          </Following>
        </div>
        <Sentence
          sentence={hints.sentence ?? following.sentence ?? frame.sentence}
          verdict={guess.verdict}
          question={guess.question}
          spoken={
            copies.at(-1) === turn
              ? ['It is on your clipboard.']
              : hints.sentence
                ? [hints.sentence]
                : [
                    guess.verdict,
                    guess.verdict ? frame.sentence : view.announcement.text,
                    following.sentence,
                    goals.news,
                  ]
          }
          turn={turn + copies.length}
          problem={view.problem}
          isBusy={view.isBusy}
        >
          {guess.answer && scenario.guess?.answers && (
            <GuessAnswers answers={scenario.guess.answers} answer={guess.answer} />
          )}
        </Sentence>
        <div className="figure-bar">
          <div className="figure-actions">
            <Actions {...parts} />
          </div>
          <Steps view={shown} replay={replay} />
        </div>
        {Settings && (
          <div className="figure-settings">
            <Settings {...parts} />
          </div>
        )}
        <Wire exchanges={frame.exchanges} session={replay.session}>
          <Quote
            id={id}
            names={{ title, embed, parameter: scenario.id }}
            replay={replay}
            onCopied={() => setCopies([...copies, turn])}
          />
        </Wire>
        <noscript>
          <p className="figure-note">This is the figure’s first state. Its controls need JavaScript.</p>
        </noscript>
      </figure>
    );
  }

  function Figure({ id = scenario.id, opening = '' }: FigureProps): ReactNode {
    return (
      <FigureBoundary figure={scenario.id} id={id}>
        <LiveFigure id={id} opening={opening} />
      </FigureBoundary>
    );
  }
  return Object.assign(Figure, { title });
}

function heightStyle(height: StageHeight): CSSProperties {
  const { wide, phone } = typeof height === 'number' ? { wide: height, phone: height } : height;
  return { '--wide-height': `${wide}px`, '--phone-height': `${phone}px` } as CSSProperties;
}

/** What `document` hears, as an event named `show-figure`, when the prose brings a figure to a state. */
export interface ShowDetail {
  /** The figure's own id on its page. */
  readonly figure: string;
  /** A log as link text. */
  readonly state: string;
}

/** What `document` hears, as an event named `name-states`: every figure that was worked on puts its state in, as in a link. */
export type StatesDetail = URLSearchParams;

/**
 * Shows the state that the address asks for once the page is live, and those that the prose asks for from then on; says
 * which one it shows when it is asked.
 */
function useLinks(
  id: string,
  { open, link: stateOf }: Pick<Replay<unknown, Record<string, never>>, 'open' | 'link'>,
): void {
  useEffect(() => {
    const link = new URLSearchParams(window.location.search).get(id);
    if (link !== null) open(link);
    const show = ({ detail }: CustomEvent<ShowDetail>): void => {
      if (detail.figure === id) open(detail.state);
    };
    const name = ({ detail }: CustomEvent<StatesDetail>): void => {
      const state = stateOf();
      if (state) detail.set(id, state);
    };
    document.addEventListener('show-figure', show as EventListener);
    document.addEventListener('name-states', name as EventListener);
    return () => {
      document.removeEventListener('show-figure', show as EventListener);
      document.removeEventListener('name-states', name as EventListener);
    };
  }, [id, open, stateOf]);
}
