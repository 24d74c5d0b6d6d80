import type { ActionArgs, Exchange, Frame } from '#engine/replay/index.ts';
import { useId, useRef, type ReactNode } from 'react';
import { EarlyPressContext } from '../controls/early-press.ts';
import { Icon } from '../controls/Icon.tsx';
import { Button, IconButton } from '../controls/index.ts';
import { LockContext } from '../controls/lock.ts';
import { Prose } from '../Prose.tsx';
import { CardView } from './CardView.tsx';
import { CommandAndReply } from './CommandText.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { PlayButton } from './PlayButton.tsx';
import { describeToggle } from './Player.tsx';
import { StatusLine } from './StatusLine.tsx';
import { summariseExchanges } from './summarise-exchanges.ts';
import type { ActionCall, CardProps, PartProps } from './types.ts';
import { useFigure } from './use-figure.ts';
import { useKeptFocus } from './use-kept-focus.ts';

/** A figure with one thing to do, for a reader who may not know Redis. */
export interface SimpleForm<State, Actions extends ActionArgs<Actions>> {
  readonly title: string;
  /** For screen readers, if the figure's own description mentions something that this form leaves out. */
  readonly description?: string;
  /** What to do from this frame, or what it has shown. */
  readonly prompt: (frame: Frame<State>) => string;
  /** What each command means here, by name. The first of these that was just sent is shown. */
  readonly commands: Readonly<Record<string, string>>;
  /** The one control. Leave out both this and `play` if it is in the drawing. */
  readonly Control?: (props: PartProps<State, Actions>) => ReactNode;
  readonly play?: ActionCall<Actions>;
}

/** Returns a card that shows the form named by a figure's `simple` prop. Rendering it throws if there is no such form. */
export function defineSimpleForms<State, Actions extends ActionArgs<Actions>>(
  forms: Readonly<Record<string, SimpleForm<State, Actions>>>,
): (props: CardProps<State, Actions>) => ReactNode {
  return function ChosenForm(props) {
    const form = forms[props.simple ?? ''];
    if (!form) throw new Error(`${props.scenario.id} has no simple form called "${props.simple}"`);
    return <SimpleCard {...props} {...form} />;
  };
}

function SimpleCard<State, Actions extends ActionArgs<Actions>>(
  props: CardProps<State, Actions> & SimpleForm<State, Actions>,
): ReactNode {
  const { id, scenario, definition, title, description = definition.description, commands, Control, play } = props;
  const running = useFigure(scenario, props);
  const { replay, view, playback, parts, run } = running;
  const { frame } = playback;
  const { isMidway } = parts;
  const prompt = isMidway ? undefined : props.prompt(frame);
  const titleId = useId();
  const figure = useRef<HTMLElement>(null);
  const focusHandlers = useKeptFocus(figure);
  return (
    <figure
      ref={figure}
      data-figure={scenario.id}
      data-step={view.position}
      data-sideways
      data-simple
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
        {isMidway && !play && <IconButton {...describeToggle(playback)} />}
        <Button data-quiet onClick={replay.reset} disabled={view.length === 0}>
          <Icon name="reset" />
          Reset
        </Button>
      </div>
      <EarlyPressContext value>
        <CardView {...running} definition={definition}>
          <StatusLine view={view} sentence={frame.sentence} prompt={prompt} lock={frame.lock} isMidway={isMidway} />
        </CardView>
        <LiveRegion
          turn={view.announcement.turn}
          isWaiting={playback.isPlaying}
          notice={playback.notice}
          outcome={[isMidway ? frame.sentence : view.announcement.text]}
          prompt={prompt}
        />
        {(play ?? Control) && (
          <div className="card-bar">
            <div className="card-actions">
              {play && <PlayButton onPlay={() => run(play)} toggle={isMidway ? describeToggle(playback) : undefined} />}
              <LockContext value={frame.lock !== undefined}>{Control && <Control {...parts} />}</LockContext>
            </div>
          </div>
        )}
      </EarlyPressContext>
      <ExplainedCommand meanings={commands} latest={playback.latestExchanges} all={frame.exchanges} />
      <noscript>
        <p>This is the figure’s initial state. Its controls need JavaScript.</p>
      </noscript>
    </figure>
  );
}

interface ExplainedCommandProps {
  readonly meanings: Readonly<Record<string, string>>;
  /** The commands that led to this moment, and all those of its action. */
  readonly latest: readonly Exchange[];
  readonly all: readonly Exchange[];
}

/** One command under its meaning. A command that the form does not explain is never shown. */
function ExplainedCommand({ meanings, latest, all }: ExplainedCommandProps): ReactNode {
  const [exchange] = [latest, all].flatMap((sent) =>
    Object.keys(meanings).flatMap((name) => sent.findLast(({ command }) => command[0] === name) ?? []),
  );
  const [summary] = summariseExchanges(exchange ? [exchange] : []);
  return (
    <div className="card-commands">
      <div data-wire role="group" aria-label="Command and reply">
        <span className="command-summary">
          <i>{exchange && `${meanings[exchange.command[0]!]} `}</i>
          {summary && (
            <span>
              {/* To a newcomer, the mark for a key's omitted prefix looks like clipped text. */}
              <CommandAndReply command={summary.command.replaceAll(/…(?=\w)/g, '')} reply={summary.reply} />
            </span>
          )}
        </span>
      </div>
    </div>
  );
}
