import {
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import { Button, Field } from '#ui/controls/index.ts';
import { ToPlayground } from '#ui/controls/ToPlayground.tsx';
import { fetchCode } from '#ui/fetch-code.ts';
import { useReplacedTexts } from '#ui/use-replaced-texts.ts';
import { useUndoGuard } from '#ui/use-undo-guard.ts';
import { count } from '#lib/words.ts';
import { StaleNote } from '#workbench/StaleNote.tsx';
import { editsByBlock, keepEdits } from './kept-edits.ts';
import { Transcript } from './Transcript.tsx';
import type { Answered } from './typed.ts';

interface Props {
  /** The lesson's commands with their replies, computed at build time. */
  readonly lines: readonly Answered[];
  /** Setup commands, folded away above the block. */
  readonly setup: readonly Answered[];
  /** What its edits are stored under, instead of its position. */
  readonly name?: string | undefined;
}

const sourceOf = (lines: readonly Answered[]): string =>
  lines.map(({ command, comment }) => command + comment).join('\n');

const MAX_CHARS = 20_000;
const MAX_ROWS = 16;

/** Editable commands and their replies. Each run starts from an empty database. */
export function RedisBlock({ lines: initialLines, setup, name }: Props): ReactNode {
  const code = sourceOf(initialLines);
  const before = sourceOf(setup);
  const editorId = useId();
  const hintId = useId();
  const block = useRef<HTMLDivElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  const [openedBy, setOpenedBy] = useState<'press' | 'restore'>();
  const editing = openedBy !== undefined;
  const [draft, setDraft] = useState(code);
  const [run, setRun] = useState({ code, lines: initialLines, turn: 0 });
  // Most readers never edit a block, so the full command set loads on demand.
  const [runner, setRunner] = useState<typeof import('./typed.ts')>();
  const own = draft === code ? undefined : { text: draft };
  const replaced = useReplacedTexts(own, ({ text }) => runAgain(text));

  const restoreEdits = useEffectEvent(() => {
    // A block can hydrate before the page's own script has run.
    keepEdits();
    const edits = editsByBlock.get(block.current!);
    if (!edits) return;
    setDraft(edits.text ?? code);
    replaced.setTexts(edits.replaced.map((text) => ({ text })));
    openEditor('restore');
  });
  // These are layout effects so that the page can't be left between the first render and the restored one.
  useLayoutEffect(() => restoreEdits(), []);
  useLayoutEffect(() => {
    const texts = replaced.texts.map(({ text }) => text);
    editsByBlock.set(block.current!, own || texts.length > 0 ? { text: own?.text, replaced: texts } : undefined);
  });

  function openEditor(cause: typeof openedBy): void {
    setOpenedBy(cause);
    if (!runner) void fetchCode(toggle.current, () => import('./typed.ts'), setRunner);
  }

  function runAgain(text: string): void {
    setDraft(text);
    setRun({ code: text, lines: runner!.runTyped(text, { before, now: Date.now }), turn: run.turn + 1 });
  }

  function reset(): void {
    replaced.keep();
    runAgain(code);
  }

  function runOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    runAgain(draft);
  }

  return (
    <div ref={block} className="redis-block" data-name={name} role="group" aria-label="Redis commands" translate="no">
      <div className="redis-bar">
        {before ? <Setup lines={setup} /> : <p>Starts with an empty database</p>}
        {/* An early press asked for the editor, so it must not close one that a restore has opened. */}
        <Button
          ref={toggle}
          data-early-press={!editing || undefined}
          aria-expanded={editing}
          aria-controls={editorId}
          onClick={() => (editing ? setOpenedBy(undefined) : openEditor('press'))}
        >
          Edit and run
        </Button>
      </div>
      <div id={editorId} className="redis-editor" hidden={!editing}>
        {editing && runner && (
          <>
            <Editor
              text={draft}
              takesFocus={openedBy === 'press'}
              hintId={hintId}
              onChange={setDraft}
              onKeyDown={runOnEnter}
              onUndo={replaced.restore}
            />
            <div className="redis-actions">
              <Button onClick={() => runAgain(draft)}>Run</Button>
              <Button onClick={reset}>Reset</Button>
              <Button onClick={replaced.restore} disabled={replaced.texts.length === 0}>
                Restore text
              </Button>
              <span id={hintId} className="control-label">
                {draft.length < MAX_CHARS
                  ? 'Press Ctrl + Enter to run.'
                  : `You have reached the limit of ${MAX_CHARS} characters.`}
              </span>
              <ToPlayground session={() => runner.sessionOf(draft, before)} />
            </div>
            <div className="redis-stale" role="status">
              {draft !== run.code && <StaleNote button="Run" />}
            </div>
          </>
        )}
      </div>
      <pre aria-live="polite">
        {/* A new key makes a reply that comes out the same be spoken again. */}
        <span key={run.turn}>{run.lines.length > 0 ? <Transcript lines={run.lines} /> : 'No commands to run.'}</span>
      </pre>
    </div>
  );
}

interface EditorProps {
  readonly text: string;
  /** Whether the reader asked for the editor, and so expects their keys to go there. */
  readonly takesFocus: boolean;
  readonly hintId: string;
  readonly onChange: (text: string) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
  readonly onUndo: () => void;
}

function Editor({ text, takesFocus, hintId, onChange, onKeyDown, onUndo }: EditorProps): ReactNode {
  const [rows] = useState(() => Math.min(text.split('\n').length + 1, MAX_ROWS));
  const field = useRef<HTMLTextAreaElement>(null);
  useUndoGuard(field, onUndo);
  useEffect(() => {
    if (takesFocus) field.current!.focus();
  }, [takesFocus]);
  return (
    <Field label="Commands, one per line">
      <textarea
        value={text}
        rows={rows}
        maxLength={MAX_CHARS}
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        aria-describedby={hintId}
        ref={field}
        onChange={(event) => onChange(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </Field>
  );
}

function Setup({ lines }: Pick<Props, 'lines'>): ReactNode {
  const commands = lines.filter(({ command }) => command !== '');
  return (
    <details>
      <summary>After {count(commands.length, 'command')}</summary>
      <pre>
        <Transcript lines={lines} />
      </pre>
    </details>
  );
}
