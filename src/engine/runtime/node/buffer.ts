/** The browser `Buffer` package, plus base64url and a fast path for ioredis, which measures every argument it sends. */
import { Buffer as PackageBuffer } from 'buffer/index.js';

// The bundler drops an engine's module if it only re-exports an import, and the patches below would go with it.
export const Buffer: typeof PackageBuffer = PackageBuffer;
export type Buffer = PackageBuffer;

const NOT_ASCII = /[\u0080-\uFFFF]/;
const { byteLength, isEncoding } = Buffer;
const { toString, write } = Buffer.prototype;

const isBase64Url = (encoding: unknown): boolean => typeof encoding === 'string' && /^base64url$/i.test(encoding);
/** The package's base64 decoder reads both alphabets. */
const toKnown = <T>(encoding: T): T | 'base64' => (isBase64Url(encoding) ? 'base64' : encoding);

Buffer.byteLength = (value, encoding) =>
  typeof value === 'string' && !encoding && !NOT_ASCII.test(value)
    ? value.length
    : byteLength(value, toKnown(encoding));

// from(), alloc(), fill() and indexOf() decode a string through these two.
Buffer.isEncoding = (encoding) => isEncoding(toKnown(encoding));
Buffer.prototype.write = function (text, offset, length, encoding) {
  // The encoding can follow any of the other arguments.
  return Reflect.apply(write, this, [text, toKnown(offset), toKnown(length), toKnown(encoding)]);
};

Buffer.prototype.toString = function (encoding, start, end) {
  if (!isBase64Url(encoding)) return toString.call(this, encoding, start, end);
  return toString.call(this, 'base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
};
