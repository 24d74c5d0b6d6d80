import type { ProgramFile } from '#engine/runtime/index.ts';
import { download } from '#ui/download.ts';
import { fetchCode } from '#ui/fetch-code.ts';

/** Saves the reader's queue with a producer and a worker at its end. A network error is shown at `button`. */
export function downloadQueue(file: ProgramFile, button: Element): void {
  void fetchCode(
    button,
    () => import('./with-worker.ts'),
    ({ withWorker }) => {
      const { name, source } = withWorker(file);
      download(name, source, 'application/octet-stream');
    },
  );
}
