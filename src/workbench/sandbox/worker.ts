/** The worker's entry point. It receives a port, and then requests through that port. */
import { checkQueue, measureCosts, recordDemo, searchPollers } from '#engine/checker/execution.ts';
import { run, type RunOptions } from '#engine/runtime/execution.ts';
import type { WorkerMessage, WorkerRequest } from './messages.ts';
import { warmUp } from './warm-up.ts';

const PROGRESS_INTERVAL_MS = 100;
const WARM_UP_DELAY_MS = 20;

// A program could use these to flood the page's thread or start more threads, which would delay Stop.
for (const name of ['postMessage', 'Worker', 'BroadcastChannel']) Reflect.deleteProperty(globalThis, name);

async function perform({ type, input }: WorkerRequest, options: RunOptions): Promise<WorkerMessage> {
  if (type === 'result') return { type, result: await run(input, options) };
  if (type === 'report') return { type, result: await checkQueue(input, options.onProgress) };
  if (type === 'demo') return { type, result: await recordDemo(input, () => options.onProgress?.(0)) };
  if (type === 'race') return { type, result: await searchPollers(input, () => options.onProgress?.(0)) };
  return { type, result: await measureCosts(input, () => options.onProgress?.(0)) };
}

async function runAndReport(request: WorkerRequest, port: MessagePort): Promise<void> {
  // Bound now, before the program can replace them.
  const send: (message: WorkerMessage) => void = port.postMessage.bind(port);
  const now = performance.now.bind(performance);
  let reportedAt = -Infinity;
  // The first message tells the page that start-up is over.
  send({ type: 'progress', at: 0 });
  try {
    const answer = await perform(request, {
      // Not batched: the program's next statement may never return.
      onLine: (line) => send({ type: 'line', line }),
      onProgress: (at) => {
        if (now() - reportedAt < PROGRESS_INTERVAL_MS) return;
        reportedAt = now();
        send({ type: 'progress', at });
      },
    });
    send(answer);
  } catch (error) {
    send({ type: 'failure', message: error instanceof Error ? error.message : String(error) });
  }
}

function start({ ports: [port] }: MessageEvent): void {
  const idle = new AbortController();
  port!.addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
    idle.abort();
    void runAndReport(data, port!);
  });
  port!.start();
  // The delay lets a request that is already waiting go first.
  setTimeout(() => void warmUp(idle.signal), WARM_UP_DELAY_MS);
}

addEventListener('message', start, { once: true });
