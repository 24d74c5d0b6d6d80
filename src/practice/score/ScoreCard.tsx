import { Button } from '#ui/controls/index.ts';
import '#ui/figure/card.css';
import { WholeWords } from '#ui/figure/CommandText.tsx';
import { summariseExchanges } from '#ui/figure/summarise-exchanges.ts';
import { useKeptFocus } from '#ui/figure/use-kept-focus.ts';
import type { Playback } from '#ui/figure/use-playback.ts';
import { Prose } from '#ui/Prose.tsx';
import { useHydrated } from '#ui/use-page.ts';
import { useUndoGuard } from '#ui/use-undo-guard.ts';
import { useEffect, useId, useRef, type ChangeEvent, type ReactNode, type SyntheticEvent } from 'react';
import { flushSync } from 'react-dom';
import { nameOf } from './drawing/Line.tsx';
import { ScoreStage } from './drawing/ScoreStage.tsx';
import { joinLines } from './formula/comments.ts';
import { CLEAR, DELETE, pressKey, USUAL_KEYS } from './keypad.ts';
import type { Picture } from './levels/outcome.ts';

/** A longer paste goes into the field as it is, where it is refused for its length. */
const MAX_PASTE_LENGTH = 10_000;

export interface Status {
  readonly result: 'solved' | 'failed' | 'invalid';
  /** Backticks mark code, here and in the text. */
  readonly heading?: string;
  readonly text: string;
  /** Announced after the text. The row of controls shows it. */
  readonly ending?: string | undefined;
  /** Set for half-typed text, which is neither styled nor announced as an error. */
  readonly isQuiet?: boolean | undefined;
  /** Set for a pass with conditions, or a request for more detail. It is neither a success nor an error. */
  readonly isWarning?: boolean | undefined;
}

export interface FormulaEdit {
  readonly text: string;
  /** Whether nothing of the old text is left. */
  readonly isWhole: boolean;
  /** Set if it is the browser's undo or redo. */
  readonly history?: 'undo' | 'redo' | undefined;
  /** Whether it removes text that the browser can't bring back. */
  readonly needsVersion: boolean;
}

/** The title of the version that starts with this text. */
export const versionTitle = (text: string): string => (text === '' ? 'After clear' : 'New formula');

const isAllSelected = ({ value, selectionStart, selectionEnd }: HTMLInputElement): boolean =>
  (value.slice(0, selectionStart!) + value.slice(selectionEnd!)).trim() === '';

interface ScoreCardProps {
  /** In a string, backticks mark code. */
  readonly goal: ReactNode;
  /** A panel that covers the top of the picture. */
  readonly overlay?: ReactNode;
  /** Get it from `usePictures`. */
  readonly playback: Playback<Picture>;
  readonly step: number;
  readonly text: string;
  readonly onChange: (edit: FormulaEdit) => void;
  /** Called when the browser has no more typing to undo. */
  readonly onUndo: (() => void) | undefined;
  /** The variables and the other keys that can be tapped on a phone. */
  readonly variables: readonly string[];
  readonly keys?: readonly string[] | undefined;
  readonly status: Status;
  /** Whether the status is still about earlier text. */
  readonly isPending: boolean;
  /** Fields that the status asks for. They follow it, so that a phone's keys don't push them out of view. */
  readonly fields?: ReactNode;
  /** The row of controls. */
  readonly children?: ReactNode;
}

/** The goal, the picture, the formula and the verdict. */
export function ScoreCard(props: ScoreCardProps): ReactNode {
  const {
    goal,
    overlay,
    playback,
    step,
    text,
    onChange,
    variables,
    keys = USUAL_KEYS,
    status,
    isPending,
    children,
  } = props;
  const { frame, liveTime, stage, isPlaying } = playback;
  const id = useId();
  const figure = useRef<HTMLElement>(null);
  const field = useRef<HTMLInputElement>(null);
  useUndoGuard(field, props.onUndo);
  const wasAllSelected = useRef(false);
  useEffect(() => {
    const input = field.current!;
    // React's `onBeforeInput` misses deletions.
    const readSelection = (): void => void (wasAllSelected.current = isAllSelected(input));
    input.addEventListener('beforeinput', readSelection);
    return () => input.removeEventListener('beforeinput', readSelection);
  }, []);
  const isError = status.result === 'invalid' && !status.isQuiet && !status.isWarning;
  const isStale = status.result === 'invalid' && !status.isQuiet;
  const tone = status.isWarning ? 'warning' : status.result === 'solved' ? 'success' : 'lost';
  const sentence = status.result === 'invalid' ? undefined : frame.sentence;
  const [command] = summariseExchanges(frame.exchanges);

  function announce(): string {
    if (status.isQuiet || isPlaying) return '';
    if (step > 0 && !isError) return `Pop ${step}: the worker takes ${nameOf(frame.taken.at(-1) ?? '')}.`;
    return sentence ?? [status.heading, status.text, status.ending].join(' ');
  }

  function edit({ currentTarget: { value }, nativeEvent }: ChangeEvent<HTMLInputElement>): void {
    const { inputType } = nativeEvent as InputEvent;
    const history = inputType === 'historyUndo' ? 'undo' : inputType === 'historyRedo' ? 'redo' : undefined;
    onChange({
      text: value,
      isWhole: !history && (wasAllSelected.current || value === ''),
      history,
      needsVersion: false,
    });
  }

  /** Applies an edit that the browser doesn't know about, and so can't undo. */
  function apply(next: string, isWhole: boolean, needsVersion: boolean): void {
    if (next !== text) flushSync(() => onChange({ text: next, isWhole, needsVersion: needsVersion && text !== '' }));
  }

  function tap(key: string): void {
    const input = field.current!;
    const isEditing = document.activeElement === input;
    const [start, end] = isEditing ? [input.selectionStart!, input.selectionEnd!] : [text.length, text.length];
    const [before, after] = pressKey(text, start, end, key);
    apply(
      before + after,
      before + after === '' || end - start === text.length,
      key === CLEAR || end - start === text.length,
    );
    if (isEditing) input.setSelectionRange(before.length, before.length);
    else input.scrollLeft = input.scrollWidth;
  }

  /** A text field drops line breaks, after which a comment would swallow the lines below it. */
  function insertLines(event: SyntheticEvent<HTMLInputElement>, inserted: string): void {
    if (!/[\n\r]/.test(inserted) || inserted.length > MAX_PASTE_LENGTH) return;
    event.preventDefault();
    const input = event.currentTarget;
    const [start, end] = [input.selectionStart!, input.selectionEnd!];
    const [before, after] = [text.slice(0, start) + joinLines(inserted), text.slice(end)];
    apply(before + after, isAllSelected(input), start < end);
    input.setSelectionRange(before.length, before.length);
  }

  return (
    <figure
      ref={figure}
      className="figure score-card"
      data-figure="score"
      data-step={step}
      aria-labelledby={`${id}-goal`}
      translate="no"
      {...useKeptFocus(figure)}
    >
      <figcaption id={`${id}-goal`}>
        {typeof goal === 'string' ? (
          <strong>
            <Prose text={goal} />
          </strong>
        ) : (
          goal
        )}
      </figcaption>
      {overlay && <div className="score-overlay">{overlay}</div>}
      <div data-stage data-stale={isStale || undefined} data-scenery={frame.scene} ref={stage}>
        <ScoreStage picture={frame} liveTime={liveTime} />
      </div>
      <label className="score-field">
        score =
        <input
          ref={field}
          type="text"
          name="score"
          value={text}
          disabled={!useHydrated()}
          aria-invalid={isError}
          aria-describedby={`${id}-status`}
          autoCapitalize="none"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="done"
          onChange={edit}
          onPaste={(event) => insertLines(event, event.clipboardData.getData('text/plain'))}
          onBeforeInput={(event) => insertLines(event, event.data)}
        />
      </label>
      <div id={`${id}-status`} className="card-status" data-score-result={isPending ? 'pending' : status.result}>
        <p data-tone={isError ? 'lost' : status.isQuiet ? 'muted' : undefined}>
          {status.heading && !sentence && (
            <b data-tone={tone}>
              <Prose text={status.heading} />{' '}
            </b>
          )}
          <Prose text={sentence ?? status.text} />
        </p>
      </div>
      {props.fields}
      <p className="visually-hidden" role="status" aria-live="polite">
        {announce().replaceAll('`', '')}
      </p>
      <div>
        {Object.entries({ Variables: [...new Set([...variables, DELETE, CLEAR])], Operators: keys }).map(
          ([label, row]) => (
            <div key={label} className="score-keys" role="group" aria-label={label}>
              {row.map((key) => (
                // The field keeps the focus and its caret, if it has them.
                <Button
                  key={key}
                  data-variable={variables.includes(key) ? key : undefined}
                  onMouseDown={(event) => event.preventDefault()}
                  onClick={() => tap(key)}
                >
                  {key}
                </Button>
              ))}
            </div>
          ),
        )}
        {children && <div className="card-bar">{children}</div>}
      </div>
      <div className="card-commands">
        <div data-wire role="group" aria-label="Command and reply">
          {command && <WholeWords text={`${command.command} → ${command.reply}`} />}
        </div>
      </div>
    </figure>
  );
}
