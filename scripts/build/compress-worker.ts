import { parentPort, workerData } from 'node:worker_threads';
import { brotliCompressSync } from 'node:zlib';

parentPort!.postMessage(new Map((workerData as string[]).map((text) => [text, brotliCompressSync(text)])));
