import { DEFAULT_SETTINGS, type ProgramFile, type RunSpec } from '#engine/runtime/index.ts';
import { migrateExerciseDraft } from './migrate.ts';
import type { EditDetails } from './removal-tracker.ts';
import { DraftSession, type OpenProgram, type SessionState } from './session.ts';
import { deleteDraft, findLastDraft, listDrafts, type Draft } from './store.ts';

export interface FileDraftState extends SessionState {
  readonly owner: string;
  readonly file: ProgramFile;
  /** Set if the starter is not, or may not be, the one that the open code was written from. */
  readonly starterChange?: 'certain' | 'possible' | undefined;
}

const TITLE = 'Your code';

/** Owners whose drafts may be out of date if they have no hash. Other such drafts are taken to be up to date. */
const CHANGED_STARTERS: ReadonlySet<string> = new Set([
  'exercise/auction',
  'exercise/express-parcels',
  'exercise/reminders',
]);

const specOf = (file: ProgramFile): RunSpec => ({ ...DEFAULT_SETTINGS, files: [file] });

/** The one file of an exercise or tutorial. */
export class FileDraft extends DraftSession<FileDraftState> {
  readonly starter: ProgramFile;
  readonly #starterHash: string;

  /** @param owner `exercise/NAME`, `score/TAB` or `build` */
  constructor(owner: string, starter: ProgramFile) {
    super({ owner, title: TITLE, spec: specOf(starter), file: starter, drafts: [], isSaved: true });
    this.starter = starter;
    this.#starterHash = hashText(starter.source);
  }

  /** Opens the version that was last used, then follows other tabs. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const unsubscribe = this.store.subscribe(listener);
    const listeners = new AbortController();
    this.watchStorage(listeners.signal);
    migrateExerciseDraft(this.getState().owner, this.starter);
    this.show(this.findFallback());
    return () => {
      unsubscribe();
      listeners.abort();
    };
  };

  readonly edit = (source: string, details?: EditDetails): void => {
    const { file } = this.getState();
    this.keepRemovedCode(file.name, source, details);
    // A reader may have pasted in the new starter themselves.
    const isFromStarter = file.source === this.starter.source && !details?.isUndo;
    this.write({ spec: specOf({ ...file, source }), ...(isFromStarter && { starterHash: this.#starterHash }) });
  };

  readonly reset = (): void => this.add('After reset', this.starter, 'Reset the code.');

  /** Records that the reader wants to keep the open code although the starter has changed. */
  dismissStarterChange(): void {
    const { starterHash } = this.getState();
    const notice = { text: 'Kept your code.', undo: () => this.write({ starterHash }) };
    this.write({ starterHash: this.#starterHash, notice });
  }

  /** Starts a new version and keeps the open one. */
  add(title: string, file: ProgramFile, message = `Opened ${title.replace(/^Our /, 'our ')}.`): void {
    const kept = this.getState().draft ? ' Your earlier code is under “Your versions”.' : '';
    this.replace({ title, spec: specOf(file), starterHash: this.#starterHash }, message + kept);
  }

  protected override write(change: Partial<OpenProgram>): void {
    super.write(change);
    const { file, draft, drafts } = this.getState();
    // An untouched starter is not kept, so that a later release can improve it.
    if (file.source !== this.starter.source || drafts.length > 1) return;
    deleteDraft(draft!);
    this.update({ draft: undefined, drafts: [] });
  }

  protected override followStorage(): void {
    const { draft, owner } = this.getState();
    if (!draft && findLastDraft(owner)) this.show(this.findFallback());
    else super.followStorage();
  }

  protected override update(change: Partial<SessionState>): void {
    const { spec, starterHash } = { ...this.getState(), ...change };
    const file = spec.files[0]!;
    const isUpToDate = starterHash === this.#starterHash || file.source === this.starter.source;
    super.update({ ...change, file, starterChange: isUpToDate ? undefined : starterHash ? 'certain' : 'possible' });
  }

  protected show({ title, spec, draft, notice }: OpenProgram): void {
    const { owner } = this.getState();
    const isUnknown = draft && CHANGED_STARTERS.has(owner);
    const starterHash = draft?.starterHash ?? (isUnknown ? undefined : this.#starterHash);
    this.update({ title, spec, starterHash, draft, notice, drafts: listDrafts(owner) });
  }

  protected findFallback(): OpenProgram {
    const draft = findLastDraft(this.getState().owner);
    return draft ? { ...draft, draft } : { title: TITLE, spec: specOf(this.starter) };
  }

  /** Shows the other tab's edit, unless this tab has code that storage refused. The next edit then keeps both. */
  protected resolveConflict(_mine: Draft, theirs: Draft): void {
    this.show({ ...theirs, draft: theirs });
  }
}

/** Returns a 32-bit FNV-1a hash. Drafts store it, so the algorithm must not change. */
function hashText(text: string): string {
  let hash = 0x811c9dc5;
  for (const character of text.replaceAll('\r', '')) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193);
  return (hash >>> 0).toString(36);
}
