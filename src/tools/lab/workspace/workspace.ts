import { Store } from '#lib/store.ts';
import {
  deleteDraft,
  hasUnsavedDrafts,
  listDrafts,
  saveDraft,
  UNSAVED_WARNING,
  type Draft,
} from '#workbench/drafts/store.ts';
import { DEFAULT_SETTINGS, validateSpec, type RunSpec } from '#engine/runtime/index.ts';
import { withFileChange, withoutFile } from '#workbench/program/edit-spec.ts';
import { loadExample } from '../share/examples.ts';
import { decodeLink } from '../share/link.ts';
import { readFiles } from '#workbench/program/open-files.ts';
import { readExampleName, readLink, setAddress } from './address.ts';
import { ReplacementDetector } from './replacement.ts';
import { DEFAULT_PROGRAM, INITIAL_STATE, type Notice, type OpenProgram, type WorkspaceState } from './state.ts';
import { findLastDraft, syncTabs } from './tab-sync.ts';

const UNSAVED: Notice = {
  text: `${UNSAVED_WARNING} Download your files or copy a link before you leave.`,
  isProblem: true,
};

/** The open program and the reader's drafts, as a store for `useSyncExternalStore`. */
export class Workspace {
  readonly #store = new Store(INITIAL_STATE);
  readonly #replacements = new ReplacementDetector();
  #pending: Promise<OpenProgram> | undefined;
  /** The example that the reader's code was moved out of, for as long as the move can be undone. */
  #move: { readonly from: OpenProgram; readonly replaced: string; readonly notice: Notice } | undefined;

  readonly getState = (): WorkspaceState => this.#store.get();
  readonly subscribe = (listener: () => void): (() => void) => this.#store.subscribe(listener);

  /** Restores the reader's draft, then follows the address and other tabs until the returned function is called. */
  connect(): () => void {
    const listeners = new AbortController();
    window.addEventListener('hashchange', () => this.#openLink(), { signal: listeners.signal });
    syncTabs(this.#store, listeners.signal);
    const draft = findLastDraft();
    if (draft) this.#show({ ...draft, draft });
    const example = readExampleName();
    if (readLink() !== undefined) this.#openLink();
    else if (example !== undefined) this.openExample(example);
    return () => listeners.abort();
  }

  /** Applies a change and saves it immediately. */
  readonly save = (spec: RunSpec): void => {
    // Running saves the program too, which must not take away the chance to undo.
    if (spec !== this.getState().spec) this.#move = undefined;
    this.#write(spec, this.#move?.notice);
  };

  /** Saves an edit to a tab. Code that replaces a tab of an example becomes a program of its own. */
  editSource(name: string, source: string): void {
    const state = this.getState();
    const move = this.#move;
    // The editor's own undo has brought back the example's code.
    if (source === move?.replaced) return this.#moveBack(move.from, move.from.spec);
    const replaced = this.#replacements.track(state, name, source);
    if (replaced === undefined) this.#write(withFileChange(state.spec, name, { source }), move?.notice);
    else this.#moveOut(name, source, replaced);
  }

  readonly reportError = (error: unknown): void => {
    this.#update({ notice: { text: (error as Error).message, isProblem: true } });
  };

  readonly removeProcess = (name: string): void => {
    const { title, spec } = this.getState();
    const backup = saveDraft({ title: `Before removing ${name} from ${title}`, spec });
    this.save(withoutFile(spec, name));
    const undo = (): void => {
      deleteDraft(backup);
      this.save(spec);
      this.#update({ drafts: listDrafts() });
    };
    this.#update({ drafts: listDrafts(), notice: { text: `Removed ${name}. There is a copy in your drafts.`, undo } });
  };

  createProgram(): void {
    const text = `Started a new program.${this.getState().draft ? ' The previous one is in your drafts.' : ''}`;
    const spec = { ...DEFAULT_SETTINGS, files: [{ name: 'main.js', source: '' }] };
    this.#show({ title: 'Untitled program', spec });
    this.#write(spec, { text });
  }

  openDraft(draft: Draft): void {
    setAddress();
    this.#show({ ...draft, draft });
  }

  discardDraft(draft: Draft): void {
    deleteDraft(draft);
    const notice = { text: `Deleted “${draft.title}”.`, undo: () => this.openDraft(saveDraft(draft)) };
    this.#show({ ...DEFAULT_PROGRAM, notice });
  }

  openExample(example: string): void {
    const loading = loadExample(example).then((program) => ({ ...program, example }));
    void this.#open(loading, () => setAddress(example));
  }

  /** Starts a new draft with only these files and no faults. The other settings carry over. */
  openFiles(chosen: readonly File[]): void {
    const { spec } = this.getState();
    const duration = Math.max(spec.duration, DEFAULT_SETTINGS.duration);
    const reading = readFiles(chosen).then((files) => ({
      title: files[0]!.name,
      spec: validateSpec({ ...spec, duration, files, faults: [] }),
    }));
    void this.#open(reading, () => this.save(this.getState().spec));
  }

  #openLink(): void {
    const link = readLink();
    if (link === undefined) return;
    const notice = { text: 'This code came from a link. It will not start until you press Run.' };
    void this.#open(decodeLink(link).then((spec) => ({ title: `Shared ${spec.files[0]!.name}`, spec, notice })));
  }

  /** The latest request wins. If it fails, the current program stays open. */
  async #open(request: Promise<OpenProgram>, onOpened?: () => void): Promise<void> {
    this.#pending = request;
    this.#update({ isOpening: true });
    const [outcome] = await Promise.allSettled([request]);
    if (this.#pending !== request) return;
    if (outcome.status === 'fulfilled') {
      this.#show(outcome.value);
      onOpened?.();
    } else {
      this.#update({ isOpening: false });
      this.reportError(outcome.reason);
    }
  }

  /** The generation and the tab's name stay the same, so the editor keeps its focus, cursor and history. */
  #moveOut(name: string, source: string, replaced: string): void {
    const { title, spec, draft } = this.getState();
    const restored = { title, spec: withFileChange(spec, name, { source: replaced }) };
    const from = { ...restored, draft: draft && saveDraft(restored, draft, draft.savedAt) };
    // Under another title the program no longer counts as an example, so the reader's choice lasts.
    const undo = (): void =>
      this.#moveBack(
        { title: `${title}, with your code`, spec },
        withFileChange(spec, name, { source: this.getState().spec.files[0]!.source }),
      );
    const others = [spec.files.length > 1 && 'other tabs', spec.faults.length > 0 && 'faults'].filter(Boolean);
    const notice = { text: `Moved your code to a new program, without the example’s ${others.join(' and ')}.`, undo };
    this.#move = { from, replaced, notice };
    this.#update({ title: 'Untitled program', draft: undefined });
    this.#write({ ...DEFAULT_SETTINGS, files: [{ name, source }] }, notice);
  }

  #moveBack({ title, draft }: OpenProgram, spec: RunSpec): void {
    deleteDraft(this.getState().draft!);
    this.#move = undefined;
    this.#update({ title, draft, drafts: listDrafts() });
    this.#write(spec);
  }

  #write(spec: RunSpec, notice?: Notice): void {
    const state = this.getState();
    const draft = saveDraft({ title: state.title, spec }, state.draft);
    setAddress();
    this.#update({
      spec,
      draft,
      example: spec === state.spec ? state.example : undefined,
      drafts: [draft, ...state.drafts.filter(({ key }) => key !== draft.key)],
      notice: hasUnsavedDrafts() ? { ...notice, ...UNSAVED } : notice,
      isTouched: true,
    });
  }

  #show({ title, spec, draft, example, notice }: OpenProgram): void {
    this.#pending = undefined;
    this.#move = undefined;
    this.#replacements.reset();
    const generation = this.getState().generation + 1;
    this.#store.set({ ...INITIAL_STATE, title, spec, draft, example, notice, generation, drafts: listDrafts() });
  }

  #update(change: Partial<WorkspaceState>): void {
    this.#store.set({ ...this.getState(), ...change });
  }
}
