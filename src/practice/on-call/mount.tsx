import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { runInSandbox } from '#workbench/sandbox/client.ts';
import { loadLabStyles } from '#workbench/load-styles.ts';
import { INCIDENT_DETAILS } from './incidents/catalogue.ts';
import { Investigation } from './Investigation.tsx';
import { recordScene } from './scene.ts';

/** Runs an incident's program and renders the steps in `container`. Rejects if anything cannot be loaded. */
export async function mountIncident(container: Element, name: string): Promise<void> {
  const incident = INCIDENT_DETAILS.get(name)!;
  // Load CodeMirror here too, because the editor can only report a loading failure inside an Astro island.
  const [scene] = await Promise.all([
    recordScene(incident, (spec) => runInSandbox(spec, {})),
    import('#workbench/editor/code-view.ts'),
    loadLabStyles(),
  ]);
  flushSync(() => createRoot(container).render(<Investigation {...{ name, incident, scene }} />));
}
