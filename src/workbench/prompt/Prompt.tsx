import {
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import { flushSync } from 'react-dom';
import { withBase } from '#lib/base-path.ts';
import { Button, Field } from '#ui/controls/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { commonBeginning, complete } from './complete.ts';
import { EarlierCommands, MAX_CHARS } from './earlier-commands.ts';
import { COMMANDS, heading } from './help.ts';
import { readLines } from './lines.ts';
import type { Refusal } from './refusals.ts';
import type { CliSession } from './session.ts';
import type { Shown } from './simulation.ts';

/** So many completions are offered at once; more letters leave fewer. */
const MAX_OFFERED = 12;

interface PromptProps {
  readonly session: CliSession;
  readonly view: Pick<Shown, 'keys' | 'queued'>;
  /** Called when a command seems to be coming, and when a script does. */
  readonly prepare?: () => void;
  readonly prepareScripts?: () => void;
  /** Whether something has been running for so long that one may want to stop it. */
  readonly isSlow?: boolean;
  readonly stop?: () => void;
  /** The command that the hint suggests looking up. */
  readonly topic?: string;
}

/** Scrolls to a problem, which a long paste can push below the fold. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** Makes the field as tall as its text, in a browser that lacks `field-sizing`. */
function fitToText(field: HTMLTextAreaElement, text: string): void {
  if (CSS.supports('field-sizing', 'content')) return;
  field.style.height = '';
  if (text) field.style.height = `${field.scrollHeight + field.offsetHeight - field.clientHeight}px`;
}

/** Where commands are typed. */
export function Prompt(props: PromptProps): ReactNode {
  const { session, view, prepare, prepareScripts, isSlow = false, stop, topic = 'ZADD' } = props;
  const usable = useHydrated();
  const hintId = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [draft, setDraft] = useState('');
  const [{ problem, correction, lesson }, setProblem] = useState<Partial<Refusal>>({});
  const [earlier] = useState(() => new EarlierCommands(session));
  /** Whether the next Tab leaves the field, as it does everywhere else. */
  const [tabLeaves, setTabLeaves] = useState(false);
  const [spoken, setSpoken] = useState('');

  /** The button goes as soon as there is nothing to stop; who was on it goes on typing. */
  const stopButton = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isSlow && stopButton.current?.contains(document.activeElement)) field.current?.focus();
  }, [isSlow]);

  useLayoutEffect(() => fitToText(field.current!, draft), [draft]);

  const { from, candidates } = complete(draft, view.keys.names);
  const offered = candidates.slice(0, MAX_OFFERED);
  const named = COMMANDS.get(draft.trimStart().split(/\s/, 1)[0]?.toUpperCase() ?? '');

  function change(text: string): void {
    setDraft(text);
    setProblem({});
    setTabLeaves(false);
    setSpoken('');
    if (/^\s*(?:eval|script)/i.test(text)) prepareScripts?.();
  }

  function run(text: string): void {
    const { commands, rest, ...unread } = readLines(text);
    change(rest);
    setProblem(unread);
    if (commands.length === 0) return;
    earlier.add(commands);
    session.run(commands);
  }

  function correct({ text, hint }: NonNullable<Refusal['correction']>): void {
    flushSync(() => change(text));
    setProblem({ problem: hint });
    field.current?.focus();
    // A script’s keys and arguments are at the end.
    field.current?.scrollTo({ top: field.current.scrollHeight });
  }

  function paste(event: ClipboardEvent<HTMLTextAreaElement>): void {
    const text = event.clipboardData.getData('text');
    if (!text.includes('\n') && text.length <= MAX_CHARS) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    // The paste may replace the line, or turn it into something that is skipped.
    earlier.keep(draft);
    run(draft.slice(0, selectionStart) + text + draft.slice(selectionEnd));
  }

  function recall(steps: number): void {
    const text = earlier.move(steps, draft);
    if (text === undefined) return;
    setDraft(text);
    setProblem({});
  }

  function take(candidate: string): void {
    change(`${draft.slice(0, from)}${candidate} `);
    field.current?.focus();
  }

  /** @returns whether there was something to complete */
  function completeWord(): boolean {
    if (tabLeaves || candidates.length === 0) return false;
    const common = draft.slice(0, from) + commonBeginning(candidates);
    if (candidates.length === 1) take(candidates[0]!);
    else if (common.length >= draft.length) change(common);
    setSpoken(candidates.length === 1 ? candidates[0]! : `${candidates.length} completions: ${offered.join(', ')}`);
    setTabLeaves(true);
    return true;
  }

  function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
    const { key, shiftKey, currentTarget } = event;
    const isOneLine = !draft.includes('\n');
    if (event.nativeEvent.isComposing || event.ctrlKey || event.altKey || event.metaKey) return;
    if (key === 'Enter' && !shiftKey) run(draft);
    else if (key === 'ArrowUp' && isOneLine) recall(1);
    else if (key === 'ArrowDown' && isOneLine) recall(-1);
    else if (key === 'Escape') return setTabLeaves(true);
    else if (key !== 'Tab' || shiftKey || currentTarget.selectionStart < draft.length || !completeWord()) return;
    event.preventDefault();
  }

  return (
    <div className="prompt">
      <Field label={`Command${view.queued === undefined ? '' : ` (in a transaction, ${view.queued} queued)`}`}>
        <textarea
          ref={field}
          rows={1}
          data-early-press
          value={draft}
          disabled={!usable}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          enterKeyHint="send"
          aria-describedby={hintId}
          onChange={(event) => change(event.currentTarget.value)}
          onFocus={prepare}
          onPaste={paste}
          onKeyDown={onKeyDown}
        />
      </Field>
      <Button main onClick={() => run(draft)}>
        Run
      </Button>
      {problem && (
        <div className="prompt-problem" key={problem} ref={reveal}>
          <p className="figure-note" role="alert">
            {problem} {lesson && <a href={withBase(lesson)}>More on this</a>}
          </p>
          {correction && <Button onClick={() => correct(correction)}>{correction.label}</Button>}
        </div>
      )}
      <p id={hintId} className="control-label prompt-hint">
        {named ? (
          <code>{heading(named)}</code>
        ) : (
          `Press Enter to run, Up or Down for history, and Tab to complete (twice to move on). Try HELP ${topic}.`
        )}
      </p>
      <div className="prompt-stop" data-shown={isSlow || undefined} ref={stopButton}>
        <Button onClick={stop}>Stop</Button>
      </div>
      <div className="completions" role="group" aria-label="Completions">
        {offered.map((candidate) => (
          // For fingers and mice; on a keyboard it is Tab.
          <Button key={candidate} tabIndex={-1} onClick={() => take(candidate)}>
            {candidate}
          </Button>
        ))}
        {candidates.length > MAX_OFFERED && (
          <span className="control-label">and {candidates.length - MAX_OFFERED} more</span>
        )}
      </div>
      <p className="visually-hidden" role="status">
        {isSlow ? 'Still running. Press Stop to cancel.' : spoken}
      </p>
    </div>
  );
}
