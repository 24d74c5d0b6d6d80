import { keepOnLeave, keptText } from '#ui/kept-text.ts';
import type { EditDetails } from '#workbench/drafts/removal-tracker.ts';
import { DraftSession, type Notice, type OpenProgram } from '#workbench/drafts/session.ts';
import { findLastDraft, listDrafts, saveDraft, type Draft } from '#workbench/drafts/store.ts';
import { DEFAULT_SETTINGS, validateSpec, type RunSpec } from '#engine/runtime/index.ts';
import { withFileChange, withoutFile } from '#workbench/program/edit-spec.ts';
import { loadExample } from '../share/examples.ts';
import { decodeLink, describeLink } from '../share/link.ts';
import { readFiles } from '#workbench/program/open-files.ts';
import { readExampleName, readLink, setAddress } from './address.ts';
import { ReplacementDetector } from './replacement.ts';
import { nameSettingsFiles } from './settings-names.ts';
import { DEFAULT_PROGRAM, INITIAL_STATE, type LabProgram, type WorkspaceState } from './state.ts';

const SESSION_KEY = 'lab';

/** The lab's open program, which can also come from an example, a link or files. */
export class Workspace extends DraftSession<WorkspaceState> {
  readonly #replacements = new ReplacementDetector();
  #pending: Promise<LabProgram> | undefined;
  /** The example that the reader's code was moved out of, for as long as the move can be undone. */
  #move: { readonly from: OpenProgram; readonly replaced: string; readonly notice: Notice } | undefined;

  constructor() {
    super(INITIAL_STATE);
  }

  readonly subscribe = (listener: () => void): (() => void) => this.store.subscribe(listener);

  /** Restores the reader's draft, then follows the address and other tabs until the returned function is called. */
  connect(): () => void {
    const listeners = new AbortController();
    const { signal } = listeners;
    window.addEventListener('hashchange', () => this.#openLink(), { signal });
    // After a reload, each browser tab returns to its own draft.
    signal.addEventListener(
      'abort',
      keepOnLeave(SESSION_KEY, () => this.getState().draft?.key),
    );
    this.watchStorage(signal);
    const draft = listDrafts().find(({ key }) => key === keptText(SESSION_KEY)) ?? findLastDraft();
    if (draft) this.show({ ...draft, draft });
    const example = readExampleName();
    if (readLink() !== undefined) this.#openLink();
    else if (example !== undefined) this.openExample(example);
    return () => listeners.abort();
  }

  /** Applies a change and saves it immediately. */
  readonly save = (spec: RunSpec): void => {
    // Running saves the program too, which must not take away the chance to undo.
    if (spec !== this.getState().spec) this.#move = undefined;
    this.write({ spec, notice: this.#move?.notice });
  };

  /** Saves an edit to a tab. Code that replaces a tab of an example becomes a program of its own. */
  editSource(name: string, source: string, details?: EditDetails): void {
    const state = this.getState();
    const move = this.#move;
    this.keepRemovedCode(name, source, details);
    // The editor's own undo has brought back the example's code.
    if (source === move?.replaced) return this.#moveBack(move.from);
    const replaced = this.#replacements.track(state, name, source);
    if (replaced !== undefined) return this.#moveOut(name, source, replaced);
    this.write({ spec: withFileChange(state.spec, name, { source }), notice: move?.notice });
  }

  readonly removeProcess = (name: string): void => {
    const { title, spec } = this.getState();
    // A program from a link has no draft yet.
    this.save(spec);
    this.replace({ title, spec: withoutFile(spec, name) }, `Removed ${name}. There is a copy in your drafts.`);
  };

  createProgram(): void {
    const text = `Started a new program.${this.getState().draft ? ' The previous one is in your drafts.' : ''}`;
    this.show({ title: 'Untitled program', spec: { ...DEFAULT_SETTINGS, files: [{ name: 'main.js', source: '' }] } });
    this.write({ notice: { text } });
  }

  override openDraft(draft: Draft): void {
    setAddress();
    super.openDraft(draft);
  }

  openExample(example: string): void {
    const loading = loadExample(example).then((program) => ({ ...program, example }));
    void this.#open(loading, () => setAddress(example));
  }

  /** Starts a new draft with only these files and no faults. The other settings carry over. */
  openFiles(chosen: readonly File[]): void {
    const { spec } = this.getState();
    const duration = Math.max(spec.duration, DEFAULT_SETTINGS.duration);
    const reading = readFiles(chosen)
      .then(nameSettingsFiles)
      .then((files) => ({
        title: files[0]!.name,
        spec: validateSpec({ ...spec, duration, files, faults: [] }),
      }));
    void this.#open(reading, () => this.save(this.getState().spec));
  }

  #openLink(): void {
    const link = readLink();
    if (link === undefined) return;
    const decoding = decodeLink(link).then((spec) => ({
      title: `Shared ${spec.files[0]!.name}`,
      spec,
      notice: { text: describeLink(spec) },
    }));
    void this.#open(decoding);
  }

  /** The latest request wins. If it fails, the current program stays open. */
  async #open(request: Promise<LabProgram>, onOpened?: () => void): Promise<void> {
    this.#pending = request;
    this.update({ isOpening: true });
    const [outcome] = await Promise.allSettled([request]);
    if (this.#pending !== request) return;
    if (outcome.status === 'fulfilled') {
      this.show(outcome.value);
      onOpened?.();
    } else {
      this.update({ isOpening: false });
      this.reportError(outcome.reason);
    }
  }

  /** The generation and the tab's name stay the same, so the editor keeps its focus, cursor and history. */
  #moveOut(name: string, source: string, replaced: string): void {
    const { title, spec } = this.getState();
    const restored = withFileChange(spec, name, { source: replaced });
    const from = { title, spec: restored, draft: this.keepVersion(restored) };
    // Under another title the program no longer counts as an example, so the reader's choice lasts.
    const undo = (): void =>
      this.#moveBack({
        title: `${title}, with your code`,
        spec: withFileChange(spec, name, { source: this.getState().spec.files[0]!.source }),
      });
    const others = [spec.files.length > 1 && 'other tabs', spec.faults.length > 0 && 'faults'].filter(Boolean);
    const notice = { text: `Moved your code to a new program, without the example’s ${others.join(' and ')}.`, undo };
    this.#move = { from, replaced, notice };
    this.write({ title: 'Untitled program', spec: { ...DEFAULT_SETTINGS, files: [{ name, source }] }, notice });
  }

  #moveBack(program: OpenProgram): void {
    this.#move = undefined;
    this.write(program);
  }

  protected override write(change: Partial<OpenProgram>): void {
    const { spec, example } = this.getState();
    setAddress();
    this.update({ example: change.spec === spec ? example : undefined, isTouched: true });
    super.write(change);
  }

  protected show({ title, spec, draft, example, notice }: LabProgram): void {
    this.#pending = undefined;
    this.#move = undefined;
    this.#replacements.reset();
    const generation = this.getState().generation + 1;
    this.update({ ...INITIAL_STATE, title, spec, draft, example, notice, generation, drafts: listDrafts() });
  }

  protected findFallback(): LabProgram {
    return DEFAULT_PROGRAM;
  }

  /** A program may be running here, so it stays as it is and becomes a new draft. */
  protected resolveConflict(mine: Draft): void {
    this.update({ draft: saveDraft(mine, mine, mine.savedAt), drafts: listDrafts() });
  }
}
