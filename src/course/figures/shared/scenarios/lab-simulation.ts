import type { RunResult, RunSpec } from '#engine/runtime/index.ts';
import type { Sandbox } from '#workbench/sandbox/client.ts';

/** The BullMQ programs behind a figure. A figure's `simulation.ts` exports one as `simulation`. */
export interface LabSimulation<Settings, Summary> {
  /** Settings that the build runs in advance, starting with the initial ones. Others download the lab's runtime. */
  readonly prebuilt: readonly [Settings, ...Settings[]];
  /** Settings that give the same spec share a run, so a playhead or a threshold costs nothing to change. */
  readonly spec: (settings: Settings) => RunSpec;
  /** Keeps what the figure draws. It must be plain JSON, and small, because prebuilt runs ship with the lesson. */
  readonly summarise: (result: RunResult, spec: RunSpec) => Summary;
}

/** Runs a figure's programs. Rejects if the lab cannot load or a program fails. */
export async function simulate<Settings, Summary>(
  simulation: LabSimulation<Settings, Summary>,
  settings: Settings,
): Promise<Summary> {
  const spec = simulation.spec(settings);
  const result = await (import.meta.env.SSR ? runInNode(spec) : runInBrowser(spec));
  if (result.errors[0]) throw new Error(result.errors[0].message);
  return simulation.summarise(result, spec);
}

async function runInNode(spec: RunSpec): Promise<RunResult> {
  return (await import('#engine/runtime/execution.ts')).run(spec);
}

/** Starting a worker takes longer than a run, so sandboxes are reused. */
const idleSandboxes: Sandbox[] = [];

/** The runtime needs eval, which only the sandbox allows. */
async function runInBrowser(spec: RunSpec): Promise<RunResult> {
  const client = await import('#workbench/sandbox/client.ts').catch((cause: unknown) => {
    throw new Error('BullMQ could not be downloaded. Check your connection and reload the page.', { cause });
  });
  const sandbox = idleSandboxes.pop() ?? new client.Sandbox();
  try {
    const result = await sandbox.ask('result', spec);
    idleSandboxes.push(sandbox);
    return result;
  } catch (error) {
    sandbox.close();
    throw error;
  }
}
