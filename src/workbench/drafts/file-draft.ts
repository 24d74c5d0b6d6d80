import { Store } from '#lib/store.ts';
import { DEFAULT_SETTINGS, type ProgramFile } from '#engine/runtime/index.ts';
import { migrateExerciseDraft } from './migrate.ts';
import { deleteDraft, hasUnsavedDrafts, listDrafts, saveDraft, watchDrafts, type Draft } from './store.ts';

export interface FileDraftState {
  readonly file: ProgramFile;
  /** Undefined while the file is the starter. */
  readonly draft: Draft | undefined;
  /** Every version, newest first. */
  readonly drafts: readonly Draft[];
  /** False if storage is full or blocked. */
  readonly isSaved: boolean;
}

const TITLE = 'Your code';

/** The one file of an exercise or tutorial, as a store for `useSyncExternalStore`. It is saved on every edit. */
export class FileDraft {
  readonly #store: Store<FileDraftState>;
  readonly #owner: string;
  readonly #starter: ProgramFile;

  /** @param owner `exercise/NAME` or `build` */
  constructor(owner: string, starter: ProgramFile) {
    this.#owner = owner;
    this.#starter = starter;
    this.#store = new Store<FileDraftState>({ file: starter, draft: undefined, drafts: [], isSaved: true });
  }

  readonly getState = (): FileDraftState => this.#store.get();

  /** Opens the newest version, then follows other tabs. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const unsubscribe = this.#store.subscribe(listener);
    const listeners = new AbortController();
    watchDrafts(() => this.#followStorage(), listeners.signal);
    migrateExerciseDraft(this.#owner, this.#starter);
    this.#show(listDrafts(this.#owner)[0]);
    return () => {
      unsubscribe();
      listeners.abort();
    };
  };

  /** If another tab has changed this version without this one noticing, both are kept. */
  readonly edit = (source: string): void => {
    const { file, draft } = this.getState();
    this.#show(this.#save(draft?.title ?? TITLE, { ...file, source }, draft));
  };

  /** Starts a new version and keeps the current one. */
  add(title: string, file: ProgramFile): void {
    this.#show(this.#save(title, file));
  }

  /** Saving it again makes it the one that opens next time. */
  open(draft: Draft): void {
    this.#show(saveDraft(draft, draft));
  }

  #save(title: string, file: ProgramFile, previous?: Draft): Draft | undefined {
    const draft = saveDraft({ title, owner: this.#owner, spec: { ...DEFAULT_SETTINGS, files: [file] } }, previous);
    // An untouched starter is not kept, so that a later release can improve it.
    if (file.source !== this.#starter.source || listDrafts(this.#owner).length > 1) return draft;
    deleteDraft(draft);
    return undefined;
  }

  #followStorage(): void {
    const drafts = listDrafts(this.#owner);
    const { draft } = this.getState();
    // Code whose draft was deleted elsewhere stays in the editor, and the next edit saves it again.
    const current = draft ? (drafts.find(({ key }) => key === draft.key) ?? draft) : drafts[0];
    this.#show(current);
  }

  #show(draft: Draft | undefined): void {
    const file = draft?.spec.files[0] ?? this.#starter;
    this.#store.set({ file, draft, drafts: listDrafts(this.#owner), isSaved: !hasUnsavedDrafts() });
  }
}
