import { useLayoutEffect, useRef, useState, type ChangeEvent, type ReactNode, type RefObject } from 'react';
import { findChange } from '../drafts/text-change.ts';
import type { ChangeHandler } from './code-view.ts';

const LABEL = 'Code, as plain text until the editor loads';

/** The server's field. It is looked up before hydration, which may replace the whole editor. */
let served = globalThis.document?.querySelector<HTMLTextAreaElement>('.lab-editor textarea') ?? undefined;

/** The field in the server's HTML. It is raw markup, because React resets a textarea when it hydrates one. */
export function ServedEditor({ source }: { readonly source: string }): ReactNode {
  const text = source.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  const html = `<textarea aria-label="${LABEL}" spellcheck="false" autocapitalize="off">\n${text}</textarea>`;
  return <div suppressHydrationWarning dangerouslySetInnerHTML={{ __html: html }} />;
}

interface PlainEditorProps {
  readonly source: string;
  readonly onChange: ChangeHandler;
  readonly ref: RefObject<HTMLTextAreaElement | null>;
}

/** Stands in for CodeMirror while it loads, and takes over what was typed before hydration. */
export function PlainEditor({ source, onChange, ref }: PlainEditorProps): ReactNode {
  const [hadFocus] = useState(() => served === document.activeElement);
  useLayoutEffect(() => {
    if (!served) return;
    const { value, defaultValue, selectionStart, selectionEnd, scrollTop } = served;
    served = undefined;
    const field = ref.current!;
    if (source === defaultValue) {
      field.value = value;
      field.setSelectionRange(selectionStart, selectionEnd);
      field.scrollTop = scrollTop;
    } else {
      // A saved draft has opened in place of the code that the reader was typing in, so keep both.
      const typed = findChange(defaultValue, value).inserted;
      field.value = typed ? `${source}\n${typed}` : source;
      field.setSelectionRange(field.value.length, field.value.length);
    }
    if (hadFocus) field.focus({ preventScroll: true });
    if (field.value !== source) onChange(field.value);
    // oxlint-disable-next-line react/exhaustive-deps -- the server's field is taken over once
  }, []);

  const selectedLength = useRef(0);
  useLayoutEffect(() => {
    const field = ref.current!;
    const measure = (): void => void (selectedLength.current = field.selectionEnd - field.selectionStart);
    // React's onBeforeInput misses deletions.
    field.addEventListener('beforeinput', measure);
    return () => field.removeEventListener('beforeinput', measure);
  }, [ref]);

  function reportEdit({ currentTarget, nativeEvent }: ChangeEvent<HTMLTextAreaElement>): void {
    const isUndo = (nativeEvent as InputEvent).inputType === 'historyUndo';
    onChange(currentTarget.value, isUndo ? { isUndo } : { removed: selectedLength.current || undefined });
  }

  return (
    <textarea
      ref={ref}
      aria-label={LABEL}
      spellCheck={false}
      autoCapitalize="off"
      value={source}
      onChange={reportEdit}
    />
  );
}
