import { DEFAULT_SETTINGS } from '../runtime/run-spec.ts';
import type { Program } from '../drafts/store.ts';
import { SCENARIOS } from './scenarios.ts';

/** Loads a scenario or a file from `examples/`. Rejects with a message for the reader. */
export async function loadExample(name: string): Promise<Program> {
  if (Object.hasOwn(SCENARIOS, name)) return SCENARIOS[name as keyof typeof SCENARIOS];
  const { readExample } = await import('./example-files.ts').catch(() => {
    throw new Error('The example could not be loaded. Check your connection and reload the page.');
  });
  const source = readExample(name);
  if (source === undefined) throw new Error(`There is no example called “${name.slice(0, 60)}”.`);
  return { title: name, spec: { ...DEFAULT_SETTINGS, files: [{ name: `${name}.js`, source }] } };
}
