import { isLinkText } from '#lib/link-envelope.ts';
import { keepText, keptText } from '#ui/kept-text.ts';
import { DEFAULT_SETTINGS, type RunSpec } from '../runtime/run-spec.ts';
import { validateSpec } from '../runtime/validate-spec.ts';
import {
  deleteDraft,
  hasUnsavedDrafts,
  isCurrent,
  listDrafts,
  saveDraft,
  UNSAVED_WARNING,
  watchDrafts,
  type Draft,
  type Program,
} from '../drafts/store.ts';
import { withoutFile } from '../share/edit-spec.ts';
import { loadExample } from '../share/examples.ts';
import { decodeLink } from '../share/link.ts';
import { readFiles } from '../share/open-files.ts';
import { SCENARIOS } from '../share/scenarios.ts';

interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
  readonly undo?: () => void;
}

interface Opened extends Program {
  /** Where edits are saved. An example or link has none until it is edited or run. */
  readonly draft?: Draft | undefined;
  readonly example?: string | undefined;
  readonly notice?: Notice | undefined;
}

export interface WorkspaceState extends Opened {
  readonly drafts: readonly Draft[];
  /** Changes whenever a different program is opened. */
  readonly generation: number;
  readonly isOpening: boolean;
}

const DEFAULT: Opened = { ...SCENARIOS.outage, example: 'outage' };
const UNSAVED: Notice = {
  text: `${UNSAVED_WARNING} Download your files or copy a link before you leave.`,
  isProblem: true,
};

/** The open program and the reader's drafts, as a store for `useSyncExternalStore`. */
export class Workspace {
  #state: WorkspaceState = { ...DEFAULT, drafts: [], generation: 0, isOpening: false };
  #notify: (() => void) | undefined;
  #pending: Promise<Opened> | undefined;

  readonly getState = (): WorkspaceState => this.#state;

  /** Restores the reader's draft, then follows the address and other tabs. Supports one subscriber. */
  readonly subscribe = (notify: () => void): (() => void) => {
    this.#notify = notify;
    const listeners = new AbortController();
    const { signal } = listeners;
    window.addEventListener('hashchange', () => this.#openLink(), { signal });
    window.addEventListener('pagehide', () => keepText('lab', this.#state.draft?.key), { signal });
    watchDrafts((event) => this.#followStorage(event), signal);

    const drafts = listDrafts();
    const draft = drafts.find(({ key }) => key === keptText('lab')) ?? drafts[0];
    if (draft) this.#show({ ...draft, draft });
    const example = new URLSearchParams(location.search).get('example');
    if (!this.#openLink() && example !== null) this.openExample(example);
    return () => listeners.abort();
  };

  /** Applies an edit and saves it at once. */
  readonly save = (spec: RunSpec): void => {
    const { title, draft: previous, drafts, example } = this.#state;
    const draft = saveDraft({ title, spec }, previous);
    setAddress('');
    this.#update({
      spec,
      draft,
      example: spec === this.#state.spec ? example : undefined,
      drafts: [draft, ...drafts.filter(({ key }) => key !== draft.key)],
      notice: hasUnsavedDrafts() ? UNSAVED : undefined,
    });
  };

  readonly reportError = (error: unknown): void => {
    this.#update({ notice: { text: (error as Error).message, isProblem: true } });
  };

  readonly removeProcess = (name: string): void => {
    const { title, spec } = this.#state;
    const backup = saveDraft({ title: `Before removing ${name} from ${title}`, spec });
    this.save(withoutFile(spec, name));
    const undo = (): void => {
      deleteDraft(backup);
      this.save(spec);
      this.#update({ drafts: listDrafts() });
    };
    this.#update({ drafts: listDrafts(), notice: { text: `Removed ${name}. There is a copy in your drafts.`, undo } });
  };

  openDraft(draft: Draft): void {
    setAddress('');
    this.#show({ ...draft, draft });
  }

  discardDraft(draft: Draft): void {
    deleteDraft(draft);
    this.#show({
      ...DEFAULT,
      notice: { text: `Deleted “${draft.title}”.`, undo: () => this.openDraft(saveDraft(draft)) },
    });
  }

  openExample(example: string): void {
    void this.#open(
      loadExample(example).then((program) => ({ ...program, example })),
      () => setAddress(`?example=${example}`),
    );
  }

  /** Starts a new draft with only these files and no faults. The other settings carry over. */
  openFiles(chosen: readonly File[]): void {
    const { spec } = this.#state;
    const duration = Math.max(spec.duration, DEFAULT_SETTINGS.duration);
    const reading = readFiles(chosen).then((files) => ({
      title: files[0]!.name,
      spec: validateSpec({ ...spec, duration, files, faults: [] }),
    }));
    void this.#open(reading, () => this.save(this.#state.spec));
  }

  /** Returns whether the address has a link. */
  #openLink(): boolean {
    const fragment = location.hash.slice(1);
    if (!isLinkText(fragment)) return false;
    const notice = { text: 'This code came from a link. It will not start until you press Run.' };
    void this.#open(decodeLink(fragment).then((spec) => ({ title: `Shared ${spec.files[0]!.name}`, spec, notice })));
    return true;
  }

  /** The latest request wins. If it fails, the current program stays open. */
  async #open(request: Promise<Opened>, onOpened?: () => void): Promise<void> {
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

  /** When another tab edits the open draft, this tab's version becomes a draft of its own. */
  #followStorage({ key, newValue }: StorageEvent): void {
    const { draft } = this.#state;
    if (draft?.key === key && newValue !== null && !isCurrent(draft))
      this.#update({ draft: saveDraft(draft, undefined, draft.savedAt) });
    this.#update({ drafts: listDrafts() });
  }

  #show({ title, spec, draft, example, notice }: Opened): void {
    this.#pending = undefined;
    const generation = this.#state.generation + 1;
    this.#update({ title, spec, draft, example, notice, generation, drafts: listDrafts(), isOpening: false });
  }

  #update(change: Partial<WorkspaceState>): void {
    this.#state = { ...this.#state, ...change };
    this.#notify?.();
  }
}

/** Keeps the address in step with the editor, so that a reload does not reopen an earlier link or example. */
function setAddress(search: string): void {
  if (location.search + location.hash !== search) history.replaceState(history.state, '', location.pathname + search);
}
