/** The browser `Buffer` package, plus base64url and a fast path for ioredis, which measures every argument it sends. */
import { Buffer as PackageBuffer } from 'buffer/index.js';

// The bundler drops an engine's module if it only re-exports an import, and the patches below would go with it.
export const Buffer: typeof PackageBuffer = PackageBuffer;
export type Buffer = PackageBuffer;

const NOT_ASCII = /[\u0080-\uFFFF]/;
const { byteLength, from } = Buffer;
const { toString } = Buffer.prototype;

Buffer.byteLength = (value, encoding) =>
  typeof value === 'string' && !encoding && !NOT_ASCII.test(value) ? value.length : byteLength(value, encoding);

Buffer.from = (value: unknown, encoding?: unknown, length?: unknown): Buffer =>
  Reflect.apply(from, Buffer, [value, encoding === 'base64url' ? 'base64' : encoding, length]);

Buffer.prototype.toString = function (encoding, start, end) {
  if (encoding !== 'base64url') return toString.call(this, encoding, start, end);
  return toString.call(this, 'base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
};
