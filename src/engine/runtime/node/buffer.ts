/** The browser `Buffer` package, plus base64url and a fast path for ASCII. ioredis measures every argument it sends. */
import { Buffer } from 'buffer/index.js';

const NOT_ASCII = /[\u0080-\uFFFF]/;
const { byteLength, from } = Buffer;
const { toString } = Buffer.prototype;

export const isAscii = (text: string): boolean => !NOT_ASCII.test(text);

Buffer.byteLength = (value, encoding) =>
  typeof value === 'string' && !encoding && isAscii(value) ? value.length : byteLength(value, encoding);

Buffer.from = (value: unknown, encoding?: unknown, length?: unknown): Buffer => {
  if (typeof value === 'string' && (encoding === 'latin1' || (!encoding && isAscii(value)))) {
    const bytes = Buffer.allocUnsafe(value.length);
    for (let i = 0; i < value.length; i += 1) bytes[i] = value.charCodeAt(i);
    return bytes;
  }
  return Reflect.apply(from, Buffer, [value, encoding === 'base64url' ? 'base64' : encoding, length]);
};

Buffer.prototype.toString = function (encoding, start, end) {
  if (encoding !== 'base64url') return toString.call(this, encoding, start, end);
  return toString.call(this, 'base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
};

export { Buffer };
