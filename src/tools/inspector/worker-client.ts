import { wrap, type Remote } from 'comlink';
import { withBase } from '#lib/base-path.ts';
import type { InspectionInput, ShareRequest } from '#engine/diagnosis/index.ts';
import type { WorkerApi } from './worker.ts';

let running: { readonly worker: Worker; readonly api: Remote<WorkerApi> } | undefined;

function startWorker(): NonNullable<typeof running> {
  const worker = new Worker(new URL('worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('error', () => {
    worker.terminate();
    running = undefined;
  });
  return { worker, api: wrap<WorkerApi>(worker) };
}

/** Rejects if the call throws, or if the worker crashes or fails to load. The next call then starts a new worker. */
export function callWorker<Result>(call: (api: Remote<WorkerApi>) => Promise<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    const { worker, api } = (running ??= startWorker());
    // comlink would leave the call pending forever.
    const fail = (): void => reject(new Error('The parser stopped or could not be downloaded.'));
    worker.addEventListener('error', fail);
    void call(api)
      .then(resolve, reject)
      .finally(() => worker.removeEventListener('error', fail));
  });
}

export type ExportOptions = { readonly input: InspectionInput; readonly isRedacted: boolean };

/** Exports the input. Resolves to undefined if a link would be too long, and rejects if the worker fails. */
export function exportAs(what: ShareRequest['what'], options: ExportOptions): Promise<string | undefined> {
  const site = location.origin + withBase('/').replace(/\/$/, '');
  return callWorker((api) => api.export(options.input, { what, isRedacted: options.isRedacted, site }));
}
