import { history, historyKeymap, indentLess, indentMore, standardKeymap, toggleComment } from '@codemirror/commands';
import {
  Compartment,
  EditorState,
  StateEffect,
  StateField,
  Transaction,
  type Extension,
  type Line,
} from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import { language, theme } from './code-style.ts';
import type { EditDetails } from '../drafts/removal-tracker.ts';

export type ChangeHandler = (source: string, details?: EditDetails) => void;

export interface LineMark {
  /** 1-based. 0 marks nothing. */
  readonly line: number;
  /** A few words to show at the end of the line, which is then scrolled into view. */
  readonly note?: string | undefined;
  /** Marks the line as the current one instead of as an error. */
  readonly isNeutral?: boolean | undefined;
}

const setMark = StateEffect.define<DecorationSet>();
const lineMark = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (mark, { effects, docChanged }) =>
    effects.find((effect) => effect.is(setMark))?.value ?? (docChanged ? Decoration.none : mark),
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

/** Holds the extensions that are loaded on demand. */
const extrasSlot = new Compartment();

const MAY_HAVE_LUA = /redis\.p?call|KEYS\[|ARGV\[|local \w/;

/** The editor works without its extras, so a failed download is not worth interrupting the reader for. */
const ignoreFailure = (): undefined => undefined;

/** A CodeMirror view that keeps a cursor and an undo history for each file name. */
export class CodeView {
  readonly #view: EditorView;
  readonly #extensions: Extension;
  readonly #states = new Map<string, EditorState>();
  #name: string | undefined;
  #extras: readonly Extension[] = [];
  #isDestroyed = false;

  constructor(host: HTMLElement, onChange: ChangeHandler) {
    // In a shadow root CodeMirror uses a constructed stylesheet. Elsewhere it adds a <style>, which the CSP blocks.
    const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    this.#view = new EditorView({ root, parent: root });
    this.#extensions = [
      [language, theme, keys, lineMark, history(), lineNumbers(), EditorView.lineWrapping],
      extrasSlot.of([]),
      EditorView.domEventObservers({ focus: () => void this.#loadHelp() }),
      EditorView.updateListener.of(({ state, transactions }) => {
        const edit = transactions.find(({ docChanged }) => docChanged);
        if (!edit) return;
        // A draft that opens with the page is a change too, but nobody is using the editor yet.
        if (navigator.userActivation.hasBeenActive) void this.#loadHelp();
        if (edit.annotation(Transaction.remote)) return;
        let removed = 0;
        edit.changes.iterChangedRanges((from, to) => (removed += to - from));
        onChange(state.doc.toString(), { removed, isUndo: edit.isUserEvent('undo') });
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
      this.#enableExtras();
    }
    void this.#loadLuaColours(source);
    if (doc.eq(view.state.doc)) return;
    view.dispatch({
      changes: { from: 0, to: view.state.doc.length, insert: doc },
      annotations: Transaction.remote.of(true),
    });
  }

  mark(name: string, mark: LineMark | undefined): void {
    if (name !== this.#name) return;
    const view = this.#view;
    if (!mark?.line) return view.dispatch({ effects: setMark.of(Decoration.none) });
    const { from } = this.#lineAt(mark.line);
    const attributes = {
      class: mark.isNeutral ? 'cm-current' : 'cm-error',
      ...(mark.note && { 'data-note': mark.note }),
    };
    view.dispatch({ effects: setMark.of(Decoration.set(Decoration.line({ attributes }).range(from))) });
    if (!mark.note) return;
    // CodeMirror's own scrollIntoView would move the page too.
    const { scrollDOM } = view;
    const { top, bottom } = view.lineBlockAt(from);
    const isVisible = top >= scrollDOM.scrollTop && bottom + 40 <= scrollDOM.scrollTop + scrollDOM.clientHeight;
    if (!isVisible) scrollDOM.scrollTop = top - scrollDOM.clientHeight / 2;
  }

  goToLine(line: number): void {
    const { from } = this.#lineAt(line);
    this.#view.dom.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    this.select(from, from);
  }

  /** Focuses the editor and selects the text between two offsets. */
  select(anchor: number, head: number): void {
    this.#view.dispatch({ selection: { anchor, head }, effects: EditorView.scrollIntoView(head, { yMargin: 80 }) });
    this.#view.focus();
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#view.destroy();
  }

  async #loadHelp(): Promise<void> {
    this.#addExtra((await import('./code-help.ts').catch(ignoreFailure))?.help);
  }

  async #loadLuaColours(source: string): Promise<void> {
    if (MAY_HAVE_LUA.test(source)) this.#addExtra((await import('./lua-colours.ts').catch(ignoreFailure))?.luaColours);
  }

  #addExtra(extra: Extension | undefined): void {
    if (extra && !this.#extras.includes(extra)) this.#extras = [...this.#extras, extra];
    this.#enableExtras();
  }

  /** Each file has its own state, which may be older than a download. */
  #enableExtras(): void {
    if (this.#isDestroyed || extrasSlot.get(this.#view.state) === this.#extras) return;
    this.#view.dispatch({ effects: extrasSlot.reconfigure(this.#extras) });
  }

  /** Clamped, because the file may have been shortened since the run. */
  #lineAt(number: number): Line {
    const { doc } = this.#view.state;
    return doc.line(Math.min(Math.max(number, 1), doc.lines));
  }
}
