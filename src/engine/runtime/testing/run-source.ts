import type { RunResult } from '../run-result.ts';
import { DEFAULT_SETTINGS, type RunSpec } from '../run-spec.ts';
import { run } from '../run.ts';

/** Runs one file, `app.js`. `printed` is the text of its lines. */
export async function runSource(
  source: string,
  settings: Partial<RunSpec> = {},
): Promise<RunResult & { printed: string[] }> {
  const result = await run({ ...DEFAULT_SETTINGS, files: [{ name: 'app.js', source }], ...settings });
  return { ...result, printed: result.lines.map(({ text }) => text) };
}
