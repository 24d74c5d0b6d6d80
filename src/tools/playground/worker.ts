import type { Action } from '#engine/replay/index.ts';
import { changeOf, type Message, type Question, type ShownChange } from './messages.ts';
import { isScript, Simulation, type Shown } from '#workbench/prompt/simulation.ts';

/** The playground’s worker, which answers questions one at a time. */

/** The time between progress reports, in ms. One is also sent before each script, unless reporting is taking too long. */
const PROGRESS_INTERVAL = 50;

const simulation = new Simulation();
let canRunScripts = false;
let log: readonly Action[] = [];
/** The page’s copy of the result. */
let shown: Shown | undefined;
/** Resolves when every question so far has been answered. */
let busy: Promise<void> = Promise.resolve();

function post(message: Message): void {
  postMessage(message);
}

/** Loads the Lua interpreter once. @throws if it fails to load */
async function prepareScripts(): Promise<void> {
  if (canRunScripts) return;
  const { Scripting } = await import('#engine/lua/index.ts');
  simulation.useScripting(Scripting);
  canRunScripts = true;
}

async function answer({ id, keep, add, of }: Question): Promise<void> {
  log = [...log.slice(0, keep), ...add];
  try {
    if (of.what === 'scripts' || log.some(isScript)) await prepareScripts();
  } catch {
    // A failed preload is not reported, because the reader has not run a script yet.
    return of.what === 'scripts' ? undefined : post({ kind: 'missing' });
  }
  try {
    if (of.what === 'replay') replay(id);
    else if (of.what === 'cli script') post({ kind: 'answer', id, answer: simulation.script(log) });
    else if (of.what === 'script view')
      post({ kind: 'answer', id, answer: simulation.scriptView(log, of.at, of.position) });
  } catch (error) {
    post({ kind: 'failed', id, why: error instanceof Error ? error.message : String(error) });
  }
}

function replay(id: number): void {
  const startedAt = performance.now();
  let reportedAt = -Infinity;
  let timeSpentReporting = 0;
  const replayed = simulation.replay(log, (done, sofar) => {
    const now = performance.now();
    if (now - reportedAt < PROGRESS_INTERVAL && !isScript(log[done])) return;
    if (timeSpentReporting > PROGRESS_INTERVAL + (now - startedAt) / 4) return;
    post({ kind: 'progress', id, done, shown: show(sofar()) });
    reportedAt = now;
    timeSpentReporting += performance.now() - now;
  });
  post({ kind: 'replayed', id, shown: show(replayed.shown), stopped: replayed.stopped });
}

/** Returns only what differs from the page’s copy. */
function show(next: Shown): ShownChange {
  const change = changeOf(shown, next);
  shown = next;
  return change;
}

addEventListener('message', ({ data }: MessageEvent<Question>) => {
  busy = busy.then(() => answer(data));
});
post({ kind: 'ready' });
