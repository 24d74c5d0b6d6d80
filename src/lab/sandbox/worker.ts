/** The worker's entry point. It receives a spec and a port, runs once and is discarded. */
import type { RunSpec } from '../runtime/run-spec.ts';
import { run } from '../runtime/run.ts';
import type { WorkerMessage } from './messages.ts';

const PROGRESS_INTERVAL_MS = 100;

// A program could use these to flood the page's thread or start more threads, which would delay Stop.
for (const name of ['postMessage', 'Worker', 'BroadcastChannel']) Reflect.deleteProperty(globalThis, name);

async function runAndReport({ data: spec, ports: [port] }: MessageEvent<RunSpec>): Promise<void> {
  // Bound now, before the program can replace them.
  const send: (message: WorkerMessage) => void = port!.postMessage.bind(port);
  const now = performance.now.bind(performance);
  let reportedAt = -Infinity;
  try {
    const result = await run(spec, {
      // Not batched: the program's next statement may never return.
      onLine: (line) => send({ type: 'line', line }),
      onProgress: (at) => {
        if (now() - reportedAt < PROGRESS_INTERVAL_MS) return;
        reportedAt = now();
        send({ type: 'progress', at });
      },
    });
    send({ type: 'result', result });
  } catch (error) {
    send({ type: 'failure', message: error instanceof Error ? error.message : String(error) });
  }
}

addEventListener('message', runAndReport, { once: true });
