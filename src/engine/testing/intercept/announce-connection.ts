import fs from 'node:fs';
import type { Duplex } from 'node:stream';

const IOREDIS_MANIFEST = /ioredis[^/\\]*[/\\]package\.json$/;

/**
 * Emits a socket's connection events. On its first one, ioredis 5 reads its own version from disk, and a fake clock
 * would run on without it, so that one read is made synchronous.
 */
export function announceConnection(socket: Duplex, isSecure: boolean): void {
  const { readFile } = fs.promises;
  const readNow = async (...args: Parameters<typeof readFile>): Promise<string | Buffer> =>
    typeof args[0] === 'string' && IOREDIS_MANIFEST.test(args[0])
      ? fs.readFileSync(args[0], 'utf8')
      : readFile(...args);
  Object.assign(fs.promises, { readFile: readNow });
  try {
    socket.emit('connect');
    socket.emit('ready');
    if (isSecure) socket.emit('secureConnect');
  } finally {
    Object.assign(fs.promises, { readFile });
  }
}
