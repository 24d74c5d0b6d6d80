import { DEFAULT_SETTINGS, type ProgramFile, type RunSpec } from '#engine/runtime/index.ts';
import { migrateExerciseDraft } from './migrate.ts';
import { DraftSession, type OpenProgram, type SessionState } from './session.ts';
import { deleteDraft, findLastDraft, listDrafts, type Draft } from './store.ts';

export interface FileDraftState extends SessionState {
  readonly owner: string;
  readonly file: ProgramFile;
}

const TITLE = 'Your code';

const specOf = (file: ProgramFile): RunSpec => ({ ...DEFAULT_SETTINGS, files: [file] });

/** The one file of an exercise or tutorial. */
export class FileDraft extends DraftSession<FileDraftState> {
  readonly #starter: ProgramFile;

  /** @param owner `exercise/NAME` or `build` */
  constructor(owner: string, starter: ProgramFile) {
    super({ owner, title: TITLE, spec: specOf(starter), file: starter, drafts: [], isSaved: true });
    this.#starter = starter;
  }

  /** Opens the version that was last used, then follows other tabs. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const unsubscribe = this.store.subscribe(listener);
    const listeners = new AbortController();
    this.watchStorage(listeners.signal);
    migrateExerciseDraft(this.getState().owner, this.#starter);
    this.show(this.findFallback());
    return () => {
      unsubscribe();
      listeners.abort();
    };
  };

  /** @param earlier the text before the edit, if that should be kept as a version */
  readonly edit = (source: string, earlier?: string): void => {
    const { file } = this.getState();
    if (earlier !== undefined) this.keepVersion(specOf({ ...file, source: earlier }));
    this.write({ spec: specOf({ ...file, source }) });
  };

  readonly reset = (): void => this.add('After reset', this.#starter, 'Reset the code.');

  /** Starts a new version and keeps the open one. */
  add(title: string, file: ProgramFile, message = `Opened ${title.replace(/^Our /, 'our ')}.`): void {
    const kept = this.getState().draft ? ' Your earlier code is under “Your versions”.' : '';
    this.replace({ title, spec: specOf(file) }, message + kept);
  }

  protected override write(change: Partial<OpenProgram>): void {
    super.write(change);
    const { file, draft, drafts } = this.getState();
    // An untouched starter is not kept, so that a later release can improve it.
    if (file.source !== this.#starter.source || drafts.length > 1) return;
    deleteDraft(draft!);
    this.update({ draft: undefined, drafts: [] });
  }

  protected override followStorage(): void {
    const { draft, owner } = this.getState();
    if (!draft && findLastDraft(owner)) this.show(this.findFallback());
    else super.followStorage();
  }

  protected override update(change: Partial<SessionState>): void {
    super.update({ ...change, file: (change.spec ?? this.getState().spec).files[0]! });
  }

  protected show({ title, spec, draft, notice }: OpenProgram): void {
    this.update({ title, spec, draft, notice, drafts: listDrafts(this.getState().owner) });
  }

  protected findFallback(): OpenProgram {
    const draft = findLastDraft(this.getState().owner);
    return draft ? { ...draft, draft } : { title: TITLE, spec: specOf(this.#starter) };
  }

  /** Shows the other tab's edit, unless this tab has code that storage refused. The next edit then keeps both. */
  protected resolveConflict(_mine: Draft, theirs: Draft): void {
    this.show({ ...theirs, draft: theirs });
  }
}
