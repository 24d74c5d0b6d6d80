import { createRoot } from 'react-dom/client';
import { ExercisePanel } from './ExercisePanel.tsx';

/** Renders an exercise in `container`. Rejects if the editor's code cannot be loaded. */
export async function mountExercise(container: Element, name: string): Promise<void> {
  // The editor can only report its own loading failure inside an Astro island.
  await import('../ui/code-view.ts');
  createRoot(container).render(<ExercisePanel name={name} />);
}
