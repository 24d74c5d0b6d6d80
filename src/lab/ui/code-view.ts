import { history, historyKeymap, indentLess, indentMore, standardKeymap, toggleComment } from '@codemirror/commands';
import { EditorState, StateEffect, StateField, Transaction, type Extension, type Line } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import { language, theme } from './code-style.ts';

const setErrorMark = StateEffect.define<DecorationSet>();
const errorMark = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (mark, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setErrorMark))?.value ?? (docChanged ? Decoration.none : mark),
  provide: (field) => EditorView.decorations.from(field),
});

// Tab is left unbound, so that it always moves the focus.
const keys = keymap.of([
  ...standardKeymap,
  ...historyKeymap,
  { key: 'Mod-]', run: indentMore },
  { key: 'Mod-[', run: indentLess },
  { key: 'Mod-/', run: toggleComment },
]);

/** A CodeMirror view that keeps a cursor and an undo history for each file name. */
export class CodeView {
  readonly #view: EditorView;
  readonly #extensions: Extension;
  readonly #states = new Map<string, EditorState>();
  #name: string | undefined;

  constructor(host: HTMLElement, onChange: (source: string) => void) {
    // In a shadow root CodeMirror uses a constructed stylesheet. Elsewhere it adds a <style>, which the CSP blocks.
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    this.#view = new EditorView({ root, parent: root });
    this.#extensions = [
      [language, theme, keys, errorMark, history(), lineNumbers(), EditorView.lineWrapping],
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !transactions[0]?.annotation(Transaction.remote)) onChange(state.doc.toString());
      }),
    ];
  }

  /** Displays a file without reporting a change. */
  show(name: string, source: string): void {
    const view = this.#view;
    const doc = view.state.toText(source);
    if (name !== this.#name) {
      if (this.#name !== undefined) this.#states.set(this.#name, view.state);
      this.#name = name;
      const label = EditorView.contentAttributes.of({ 'aria-label': `Code of ${name}`, tabindex: '0' });
      view.setState(this.#states.get(name) ?? EditorState.create({ doc, extensions: [this.#extensions, label] }));
      view.scrollDOM.scrollTop = 0;
    }
    if (doc.eq(view.state.doc)) return;
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: doc },
      annotations: Transaction.remote.of(true),
    });
  }

  markError(name: string, line: number | undefined): void {
    if (name !== this.#name) return;
    const marks = line === undefined ? [] : Decoration.line({ class: 'cm-error' }).range(this.#lineAt(line).from);
    this.#view.dispatch({ effects: setErrorMark.of(Decoration.set(marks)) });
  }

  goToLine(line: number): void {
    const anchor = this.#lineAt(line).from;
    this.#view.dom.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 80 }) });
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }

  /** Clamped, because the file may have been shortened since the run. */
  #lineAt(number: number): Line {
    const { doc } = this.#view.state;
    return doc.line(Math.min(Math.max(number, 1), doc.lines));
  }
}
