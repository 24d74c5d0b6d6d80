import { Store } from '#lib/store.ts';
import type { RunSpec } from '#engine/runtime/index.ts';
import { withFileChange } from '../program/edit-spec.ts';
import { RemovalTracker, type EditDetails } from './removal-tracker.ts';
import {
  deleteDraft,
  hasUnsavedDrafts,
  isCurrent,
  listDrafts,
  saveDraft,
  setLastDraft,
  type Draft,
  type Program,
} from './store.ts';

export interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
  readonly undo?: () => void;
}

export interface OpenProgram extends Program {
  /** Where edits are saved. A starter, example or link has none until it is first saved. */
  readonly draft?: Draft | undefined;
  readonly notice?: Notice | undefined;
}

export interface SessionState extends OpenProgram {
  /** Newest first. */
  readonly drafts: readonly Draft[];
  /** False if storage is full or blocked. */
  readonly isSaved: boolean;
}

/**
 * An editor's open program and its drafts, as a store for `useSyncExternalStore`. Ordinary edits are saved in place.
 * Anything else that replaces code keeps the open draft and continues in a new one.
 */
export abstract class DraftSession<State extends SessionState> {
  protected readonly store: Store<State>;
  readonly #removals = new RemovalTracker();

  constructor(initial: State) {
    this.store = new Store(initial);
  }

  readonly getState = (): State => this.store.get();

  readonly reportError = (error: unknown): void => {
    this.update({ notice: { text: (error as Error).message, isProblem: true } });
  };

  openDraft(draft: Draft): void {
    setLastDraft(draft);
    this.show({ ...draft, draft });
    // The list that it came from may be out of date.
    this.followStorage();
  }

  discardDraft(draft: Draft): void {
    deleteDraft(draft);
    const undo = (): void => this.openDraft(saveDraft(draft, undefined, draft.savedAt));
    this.show({ ...this.findFallback(), notice: { text: `Deleted “${draft.title}”.`, undo } });
  }

  /** Leaves `spec` in the open draft, if there is one, and makes the next edit start another. Returns that draft. */
  keepVersion(spec: RunSpec = this.getState().spec): Draft | undefined {
    const { draft } = this.getState();
    const kept = draft && saveDraft({ ...draft, spec }, draft, draft.savedAt);
    this.update({ draft: kept && { ...kept, isKept: true } });
    return kept;
  }

  /** Keeps a version if an edit removes much of a file. Call it before saving each edit. */
  protected keepRemovedCode(name: string, source: string, details?: EditDetails): void {
    const { spec } = this.getState();
    const earlier = this.#removals.track(spec.files.find((file) => file.name === name)!.source, source, details);
    if (earlier !== undefined) this.keepVersion(withFileChange(spec, name, { source: earlier }));
  }

  /** Continues in a new draft, and offers to return to the open one. */
  protected replace(program: Program, text: string): void {
    const { title, spec, starterHash } = this.getState();
    const draft = this.keepVersion();
    this.write({ ...program, notice: { text, undo: () => this.write({ title, spec, starterHash, draft }) } });
  }

  /** Applies a change and saves it immediately. */
  protected write(change: Partial<OpenProgram>): void {
    const program = { ...this.getState(), notice: undefined, ...change };
    const { title, spec, starterHash, notice, owner } = program;
    const draft = saveDraft(program, program.draft);
    setLastDraft(draft);
    this.update({ title, spec, starterHash, notice, draft, drafts: listDrafts(owner) });
  }

  /** Follows other tabs, and asks before the reader leaves unsaved drafts behind. */
  protected watchStorage(signal: AbortSignal): void {
    // A page that is restored from the back/forward cache has missed its storage events.
    for (const type of ['storage', 'pageshow']) window.addEventListener(type, () => this.followStorage(), { signal });
    window.addEventListener('beforeunload', (event) => hasUnsavedDrafts() && event.preventDefault(), { signal });
  }

  protected followStorage(): void {
    const { draft, owner } = this.getState();
    const drafts = listDrafts(owner);
    this.update({ drafts });
    if (!draft || isCurrent(draft)) return;
    const stored = drafts.find(({ key }) => key === draft.key);
    if (stored) return this.resolveConflict(draft, stored);
    const text = 'This code was deleted in another tab, so it is no longer saved.';
    this.update({ notice: { text, isProblem: true, undo: () => this.write({}) } });
  }

  protected update(change: Partial<State> | Partial<SessionState>): void {
    this.store.set({ ...this.getState(), ...change, isSaved: !hasUnsavedDrafts() });
  }

  /** Displays a program without saving it. */
  protected abstract show(program: OpenProgram): void;

  /** What to show once the open draft has been deleted. */
  protected abstract findFallback(): OpenProgram;

  /** Called when another tab has changed the open draft. */
  protected abstract resolveConflict(mine: Draft, theirs: Draft): void;
}
