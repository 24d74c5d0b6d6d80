import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createStorage } from '#tests/helpers/storage.ts';
import { listDrafts } from '#workbench/drafts/store.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { isUneditedExample } from '../share/examples.ts';
import { encodeLink } from '../share/link.ts';
import { prepareFiles } from '../share/prepare-files.ts';
import { SCENARIOS } from '../share/scenarios.ts';
import { Workspace } from './workspace.ts';

const OUTAGE = SCENARIOS.outage.spec;
const PRODUCER = OUTAGE.files[0]!.source;
const PASTED = `import { Queue } from 'bullmq';
const queue = new Queue('course-emails-demo');
await queue.add('welcome', {
});
await queue.close();
`;

async function visit(address = ''): Promise<Workspace> {
  vi.stubGlobal('location', new URL(`https://example.com/lab/${address}`));
  const workspace = new Workspace();
  workspace.connect();
  await settle(workspace);
  return workspace;
}
const settle = (workspace: Workspace): Promise<void> =>
  vi.waitFor(() => expect(workspace.getState().isOpening).toBe(false), 10_000);
const namesOf = (workspace: Workspace): string[] => workspace.getState().spec.files.map(({ name }) => name);
const storedSources = (): string[] =>
  listDrafts()
    .map(({ spec }) => spec.files[0]!.source)
    .toSorted();

beforeEach(() => {
  vi.stubGlobal('localStorage', createStorage());
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('document', new EventTarget());
  vi.stubGlobal('history', {
    replaceState: (_state: unknown, _title: string, url = location.href) =>
      vi.stubGlobal('location', new URL(url, location.href)),
  });
});
afterEach(() => vi.unstubAllGlobals());

test('a new program has one empty tab and default settings, and the previous draft is kept', async () => {
  const workspace = await visit('?example=killed-worker');
  const edited = { ...workspace.getState().spec, seed: 7 };
  workspace.save(edited);
  workspace.createProgram();
  expect(workspace.getState().spec).toEqual({ ...DEFAULT_SETTINGS, files: [{ name: 'main.js', source: '' }] });
  expect(listDrafts().map(({ spec }) => spec)).toContainEqual(edited);
});

test('opened files keep their names, which other tabs import them by', async () => {
  const workspace = await visit();
  workspace.openFiles([new File(['1'], 'queue.config.ts'), new File(['2'], 'Worker.mjs')]);
  await settle(workspace);
  expect(namesOf(workspace)).toEqual(['queue.config.ts', 'Worker.mjs']);
});

describe('the address', () => {
  test('names an example until it is edited', async () => {
    const workspace = await visit('?example=frozen-worker');
    expect([workspace.getState().title, location.search]).toEqual(['A blocked event loop', '?example=frozen-worker']);
    workspace.save({ ...workspace.getState().spec, seed: 2 });
    expect(location.search).toBe('');
  });

  test.each([
    ['app.js', `add('transcode1080');`, true],
    ['.env', 'STRIPE_KEY=sk_live_a8Fq2LmZ0pXv7TnB4', true],
    ['app.js', `queue.on('removed', () => log('removed'));`, false],
  ])('says whether a link’s values were replaced in %s: %s', async (name, source, isReplaced) => {
    const { files } = prepareFiles([
      { name: 'main.js', source: 'process.env.STRIPE_KEY;' },
      { name, source },
    ]);
    const { notice } = (await visit(`#${await encodeLink({ ...DEFAULT_SETTINGS, files })}`)).getState();
    expect(notice.text).toMatch(/^This code came from a link/);
    expect(/Some values were replaced .*removed-1.* the run may differ/.test(notice.text)).toBe(isReplaced);
  });

  test('opens a link in preference to an example or a draft', async () => {
    (await visit()).createProgram();
    const spec = { ...DEFAULT_SETTINGS, files: [{ name: 'a.js', source: 'shared' }] };
    const workspace = await visit(`?example=outage#${await encodeLink(spec)}`);
    expect(workspace.getState()).toMatchObject({ spec, draft: undefined, isTouched: false });
  });
});

test('two browser tabs that edit one draft each keep their version', async () => {
  const first = await visit();
  first.createProgram();
  first.editSource('main.js', 'first');
  const second = await visit();
  second.editSource('main.js', 'second');
  window.dispatchEvent(Object.assign(new Event('storage'), { key: second.getState().draft!.key, newValue: '{}' }));
  expect(storedSources()).toEqual(['first', 'second']);
  expect(first.getState().drafts).toHaveLength(2);
});

describe('code that replaces a tab of an example', () => {
  test.each([
    ['pasted over it', []],
    ['pasted after clearing it', ['']],
    ['pasted after clearing it in steps', [PRODUCER.slice(0, 300), PRODUCER.slice(0, 20), '', '\n']],
    ['typed over it', ['i', 'im']],
  ])('becomes a program of its own when %s', async (_, steps) => {
    const workspace = await visit();
    // Each step stands for the last of many presses of Backspace.
    for (const source of steps) workspace.editSource('producer.js', source, { removed: 1 });
    workspace.editSource('producer.js', PASTED);
    expect(workspace.getState()).toMatchObject({
      spec: { ...DEFAULT_SETTINGS, files: [{ name: 'producer.js', source: PASTED }] },
      generation: 0,
    });
    expect(storedSources().filter((source) => source !== PRODUCER)).toEqual([PASTED]);
  });

  test('is noticed in a draft of the example on a later visit', async () => {
    (await visit('?example=killed-worker')).editSource('worker-b.js', '');
    const workspace = await visit();
    workspace.editSource('worker-b.js', PASTED);
    expect(workspace.getState().spec).toEqual({
      ...DEFAULT_SETTINGS,
      files: [{ name: 'worker-b.js', source: PASTED }],
    });
    expect(workspace.getState().notice?.text).toContain('other tabs and faults');
  });

  test('goes back beside the other tabs on Undo, even after an edit and a run, and stays there', async () => {
    const workspace = await visit();
    workspace.editSource('producer.js', PASTED);
    workspace.editSource('producer.js', `${PASTED}// more`);
    workspace.save(workspace.getState().spec);
    workspace.getState().notice!.undo!();
    expect(workspace.getState().spec).toEqual({
      ...OUTAGE,
      files: [{ name: 'producer.js', source: `${PASTED}// more` }, OUTAGE.files[1]],
    });
    expect(listDrafts()).toHaveLength(1);
    workspace.editSource('worker.js', 'mine();');
    expect(namesOf(workspace)).toEqual(['producer.js', 'worker.js']);
  });

  test('gives way to the whole example when the editor undoes the paste, and stays in the drafts', async () => {
    const workspace = await visit();
    workspace.editSource('producer.js', PASTED);
    workspace.editSource('producer.js', PRODUCER);
    expect(workspace.getState().spec).toEqual(OUTAGE);
    expect(storedSources()).toEqual([PASTED, PRODUCER].toSorted());
  });

  test.each([
    ['the editor’s undo', (workspace: Workspace) => workspace.editSource('producer.js', PRODUCER)],
    ['the Undo button', (workspace: Workspace) => workspace.getState().notice!.undo!()],
    ['an edit', (workspace: Workspace) => workspace.editSource('producer.js', `${PASTED}// more`)],
  ])('leaves an identical draft from an earlier visit unchanged after %s', async (_, act) => {
    (await visit()).editSource('producer.js', PASTED);
    const [earlier] = listDrafts();
    const workspace = await visit('?example=outage');
    workspace.editSource('producer.js', PASTED);
    act(workspace);
    expect(listDrafts()).toContainEqual(earlier);
  });

  test.each([
    ['a small change', [PRODUCER.replace('attempts: 5', 'attempts: 9')]],
    ['an addition', [PRODUCER + PASTED.repeat(20)]],
    ['cutting the code and pasting it back changed', ['', PRODUCER.replace('30_000', '5000')]],
    ['reindenting', [PRODUCER.replaceAll(/^/gm, '\t')]],
    ['commenting everything out and in again', [PRODUCER.replaceAll(/^(?=.)/gm, '// '), PRODUCER]],
  ])('is not confused with %s', async (_, steps) => {
    const workspace = await visit();
    for (const source of steps) workspace.editSource('producer.js', source);
    expect(namesOf(workspace)).toEqual(['producer.js', 'worker.js']);
  });
});

test.each(['outage', 'retry-with-backoff'])('a draft of %s is an example until its code changes', async (name) => {
  const first = await visit(`?example=${name}`);
  first.save({ ...first.getState().spec, duration: 5000 });
  const workspace = await visit();
  const { title, spec } = workspace.getState();
  expect(await isUneditedExample(title, spec.files)).toBe(true);
  workspace.editSource(spec.files[0]!.name, `${spec.files[0]!.source}more();`);
  expect(await isUneditedExample(title, workspace.getState().spec.files)).toBe(false);
});
