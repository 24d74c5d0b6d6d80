/**
 * Drives two browser tabs with random actions and delayed storage events. The model is the set of texts that must stay
 * reachable. Typing only appends, so a text is reachable if some draft's file starts with it.
 */
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { createStorage } from '#tests/helpers/storage.ts';
import { withNewFile } from '#workbench/program/edit-spec.ts';
import { SCENARIOS } from '../share/scenarios.ts';

const STARTER = { name: 'queue.js', source: 'starter;' };
/** Few enough that the same code is often pasted, opened or imported twice. */
const SNIPPETS = ['one();', 'two();', 'three();'];

/** A page has its own copy of the modules, because drafts that storage refuses are held in memory. */
async function loadModules() {
  vi.resetModules();
  return {
    ...(await import('#workbench/drafts/store.ts')),
    ...(await import('#workbench/drafts/import.ts')),
    ...(await import('#workbench/drafts/file-draft.ts')),
    ...(await import('./workspace.ts')),
  };
}
const MODULES = [await loadModules(), await loadModules()];

const sourcesOf = ({ spec }): string[] => spec.files.map(({ source }) => source);

class Tab {
  window: EventTarget;
  session;
  readonly modules;
  readonly isLab: boolean;

  constructor(modules, isLab: boolean) {
    this.modules = modules;
    this.isLab = isLab;
    this.load();
  }

  load(): void {
    this.window = new EventTarget();
    vi.stubGlobal('window', this.window);
    vi.stubGlobal('document', new EventTarget());
    this.session = this.isLab ? new this.modules.Workspace() : new this.modules.FileDraft('build', STARTER);
    if (this.isLab) this.session.connect();
    else this.session.subscribe(() => {});
  }

  get state() {
    return this.session.getState();
  }

  get file() {
    return this.state.spec.files.at(-1);
  }

  edit(source: string, removed = 0): void {
    if (this.isLab) this.session.editSource(this.file.name, source, { removed });
    else this.session.edit(source, { removed });
  }

  receiveEvents(): void {
    this.window.dispatchEvent(new Event('storage'));
  }
}

class Model {
  readonly texts = new Set<string>();
  readonly tabs: Tab[];
  isFull = false;
  keystrokes = 0;

  constructor(isLab: boolean) {
    const storage = createStorage();
    Object.getPrototypeOf(storage).setItem = (key: string, text: string) => {
      if (this.isFull && text.length > (storage[key]?.length ?? 0)) throw new Error('full');
      storage[key] = text;
    };
    vi.stubGlobal('localStorage', storage);
    // Discard what an earlier run left in memory.
    for (const modules of MODULES) modules.listAllDrafts().forEach(modules.deleteDraft);
    for (const key of Object.keys(storage)) storage.removeItem(key);
    this.tabs = MODULES.map((modules) => new Tab(modules, isLab));
  }

  findLost(): string[] {
    const reachable = MODULES.flatMap((modules) => modules.listAllDrafts()).flatMap(sourcesOf);
    return [...this.texts].filter((text) => !reachable.some((source) => source.startsWith(text)));
  }
}

const ACTIONS: Record<string, (tab: Tab, model: Model, choice: number) => void> = {
  type(tab, model) {
    const source = `${tab.file.source}line${model.keystrokes++};`;
    tab.edit(source);
    model.texts.add(source);
  },
  paste(tab, model, choice) {
    tab.edit(SNIPPETS[choice], tab.file.source.length);
    model.texts.add(SNIPPETS[choice]);
  },
  undoInEditor(tab) {
    tab.edit(tab.isLab ? SCENARIOS.outage.spec.files.at(-1).source : STARTER.source, tab.file.source.length);
  },
  reset(tab) {
    if (tab.isLab) tab.session.createProgram();
    else tab.session.reset();
  },
  replaceFile(tab, model, choice) {
    const { spec } = tab.state;
    if (!tab.isLab) {
      tab.session.add('Opened', { ...STARTER, source: SNIPPETS[choice] });
      model.texts.add(SNIPPETS[choice]);
    } else if (spec.files.length > 1) tab.session.removeProcess(tab.file.name);
    else tab.session.save(withNewFile(spec));
  },
  undo(tab) {
    tab.state.notice?.undo?.();
  },
  open(tab, _, choice) {
    const { drafts } = tab.state;
    if (drafts.length > 0) tab.session.openDraft(drafts[choice % drafts.length]);
  },
  delete(tab, model) {
    const { draft } = tab.state;
    if (!draft) return;
    tab.session.discardDraft(draft);
    // The reader has only given up the code that this tab was showing.
    for (const text of model.findLost())
      if (sourcesOf(draft).some((source) => source.startsWith(text))) model.texts.delete(text);
  },
  import(tab, model, choice) {
    const owner = tab.state.owner;
    const before = tab.modules.findLastDraft(owner);
    const spec = { ...DEFAULT_SETTINGS, files: [{ ...STARTER, source: SNIPPETS[choice] }] };
    const { failed } = tab.modules.importDrafts([{ title: 'Imported', owner, spec, savedAt: choice * Date.now() }]);
    if (failed === 0) model.texts.add(SNIPPETS[choice]);
    if (before && !model.isFull) expect(tab.modules.findLastDraft(owner).key).toBe(before.key);
  },
  reload(tab) {
    // The reader stays if the page warns them.
    if (!tab.window.dispatchEvent(new Event('beforeunload', { cancelable: true }))) return;
    expect(tab.modules.hasUnsavedDrafts()).toBe(false);
    tab.load();
  },
  receiveEvents(tab) {
    tab.receiveEvents();
    const { draft, drafts, spec, notice } = tab.state;
    if (draft && !notice?.isProblem) expect(drafts.map((other) => other.spec)).toContainEqual(spec);
  },
  toggleFullStorage(_, model) {
    model.isFull = !model.isFull;
  },
};

const steps = fc.array(
  fc.tuple(fc.constantFrom('type', 'type', 'undo', ...Object.keys(ACTIONS)), fc.nat(1), fc.nat(SNIPPETS.length - 1)),
  { maxLength: 40, size: 'max' },
);

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['the lab', true],
  ['an exercise', false],
])(
  'code saved in %s stays reachable until the reader deletes it',
  async (_, isLab) => {
    vi.stubGlobal('location', new URL('https://example.com/lab/'));
    vi.stubGlobal('history', { replaceState() {} });
    await fc.assert(
      fc.property(steps, (actions) => {
        const model = new Model(isLab);
        for (const [name, index, choice] of actions) {
          const tab = model.tabs[index];
          ACTIONS[name](tab, model, choice);
          expect(model.findLost()).toEqual([]);
          expect(tab.state.isSaved).toBe(!tab.modules.hasUnsavedDrafts());
        }
      }),
      { numRuns: 100 },
    );
  },
  30_000,
);
