import { createRoot } from 'react-dom/client';
import { loadLabStyles } from '#workbench/load-styles.ts';

/** Renders an exercise in `container`. Rejects if its code cannot be loaded. */
export async function mountExercise(container: Element, name: string): Promise<void> {
  // Load CodeMirror here too, because the editor can only report a loading failure inside an Astro island.
  const [{ ExercisePanel }, { EXERCISES }] = await Promise.all([
    import('./ExercisePanel.tsx'),
    import('./catalogue.ts'),
    import('#workbench/editor/code-view.ts'),
    loadLabStyles(),
  ]);
  createRoot(container).render(<ExercisePanel name={name} exercise={EXERCISES.get(name)!} />);
}
