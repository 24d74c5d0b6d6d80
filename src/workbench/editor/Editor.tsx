import {
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
  type Ref,
} from 'react';
import { flushSync } from 'react-dom';
import { fetchCode } from '#ui/fetch-code.ts';
import { useHydrated } from '#ui/use-page.ts';
import type { ProgramFile } from '#engine/runtime/index.ts';
import type { ChangeHandler, CodeView, LineMark } from './code-view.ts';
import { PlainEditor, ServedEditor } from './PlainEditor.tsx';

export interface EditorHandle {
  /** Focuses the editor and moves the cursor to a 1-based line. */
  goToLine(line: number): void;
}

interface EditorProps {
  readonly file: ProgramFile;
  /** False if storage is full or blocked. */
  readonly isSaved: boolean;
  readonly onChange: ChangeHandler;
  readonly onFocus: () => void;
  /** It stays until the next edit. */
  readonly mark?: LineMark | undefined;
  readonly ref?: Ref<EditorHandle>;
}

/** A code editor that is a plain text field until CodeMirror has loaded. Size it with `--editor-height`. */
export function Editor({ file: { name, source }, isSaved, onChange, onFocus, mark, ref }: EditorProps): ReactNode {
  const host = useRef<HTMLDivElement>(null);
  const plain = useRef<HTMLTextAreaElement>(null);
  const isHydrated = useHydrated();
  const [view, setView] = useState<CodeView>();
  const reportChange = useEffectEvent(onChange);

  useEffect(() => {
    let created: CodeView | undefined;
    let isMounted = true;
    void fetchCode(
      host.current,
      () => import('./code-view.ts'),
      (code) => {
        if (!isMounted) return;
        created = new code.CodeView(host.current!, (text, details) => reportChange(text, details));
        const focused = plain.current === document.activeElement ? plain.current : null;
        // Fill and label the empty view before anyone can see it.
        flushSync(() => setView(created));
        if (focused) created.select(focused.selectionStart, focused.selectionEnd);
      },
    );
    return () => {
      isMounted = false;
      created?.destroy();
    };
  }, []);
  useLayoutEffect(() => view?.show(name, source), [view, name, source]);
  const { line, note, isNeutral } = mark ?? {};
  useLayoutEffect(
    () => view?.mark(name, line === undefined ? undefined : { line, note, isNeutral }),
    [view, name, line, note, isNeutral],
  );
  useImperativeHandle(ref, () => ({ goToLine: (number) => view?.goToLine(number) }), [view]);

  return (
    <div>
      {!isSaved && (
        <p className="draft-unsaved" role="alert">
          Your browser’s storage is full or blocked. Copy your code before you leave.
        </p>
      )}
      <div className="lab-editor" translate="no" onFocus={onFocus}>
        <div ref={host} />
        {!isHydrated && <ServedEditor source={source} />}
        {isHydrated && !view && <PlainEditor ref={plain} source={source} onChange={onChange} />}
        {/* CodeMirror only draws the lines near the screen, so printing needs a copy. */}
        <div className="printed-code" data-search-ignore>
          {source}
        </div>
      </div>
    </div>
  );
}
