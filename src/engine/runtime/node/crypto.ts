import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import type { CHash } from '@noble/hashes/utils.js';
import { Buffer } from './buffer.ts';
import { invalidArgument } from './invalid-argument.ts';
import type { Timers } from './timers.ts';

type Data = string | Uint8Array;
interface Hash {
  update(data: Data, encoding?: string): Hash;
  digest(encoding?: string): string | Buffer;
}

const ALGORITHMS = new Map<string, CHash>(Object.entries({ md5, sha1, sha256, sha512 }));

function findAlgorithm(name: string): CHash {
  const algorithm = ALGORITHMS.get(name.toLowerCase().replace('-', ''));
  if (!algorithm) throw new Error(`The lab supports these digests: ${[...ALGORITHMS.keys()].join(', ')}.`);
  return algorithm;
}

function toBytes(data: Data, encoding?: string): Uint8Array {
  if (typeof data !== 'string') return data;
  return encoding ? Buffer.from(data, encoding) : new TextEncoder().encode(data);
}

const viewBytes = (data: ArrayBuffer | ArrayBufferView): Uint8Array =>
  ArrayBuffer.isView(data) ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength) : new Uint8Array(data);

function wrapHash(state: { update(bytes: Uint8Array): unknown; digest(): Uint8Array }): Hash {
  return {
    update(data, encoding) {
      state.update(toBytes(data, encoding));
      return this;
    },
    digest(encoding) {
      const bytes = Buffer.from(state.digest());
      return encoding ? bytes.toString(encoding) : bytes;
    },
  };
}

const createHash = (name: string): Hash => wrapHash(findAlgorithm(name).create());

const scriptDigests = new Map<string, string>();

/** For ioredis, which asks for the SHA-1 of every BullMQ script, in hex, on every connection. */
export function createScriptHash(name: string): object {
  if (name !== 'sha1') return createHash(name);
  return {
    update(script: string) {
      if (!scriptDigests.has(script)) scriptDigests.set(script, String(createHash(name).update(script).digest('hex')));
      return { digest: () => scriptDigests.get(script) };
    },
  };
}

/** Only `digest`, because the browser's own methods finish in real time, which the virtual clock does not wait for. */
const subtle = {
  async digest(algorithm: string | { name: string }, data: ArrayBuffer | ArrayBufferView): Promise<ArrayBuffer> {
    const bytes = viewBytes(data);
    return Uint8Array.from(findAlgorithm(typeof algorithm === 'string' ? algorithm : algorithm.name)(bytes)).buffer;
  },
  ...Object.fromEntries(
    'decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign unwrapKey verify wrapKey'
      .split(' ')
      .map((name) => [name, () => Promise.reject(new Error(`The lab has crypto.subtle.digest, but not ${name}.`))]),
  ),
};

/** As in Node, this throws if it is given strings, or buffers of different lengths. */
function timingSafeEqual(first: unknown, second: unknown): boolean {
  const [a, b] = [first, second].map((data, index) => {
    if (data instanceof ArrayBuffer || ArrayBuffer.isView(data)) return viewBytes(data);
    throw invalidArgument(`buf${index + 1}`, 'an instance of ArrayBuffer, Buffer, TypedArray, or DataView');
  }) as [Uint8Array, Uint8Array];
  if (a.length === b.length) return a.every((byte, index) => byte === b[index]);
  const error = new RangeError('Input buffers must have the same byte length');
  throw Object.assign(error, { code: 'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH' });
}

const WEB_CRYPTO = new Set(['getRandomValues', 'randomUUID', 'subtle']);

/** The global `crypto`. Saved programs may use the functions of `node:crypto` on it, so those work but give a notice. */
export function createWebCrypto(random: () => number, timers: Timers, addNotice: (message: string) => void): object {
  const webCrypto = {};
  for (const [name, value] of Object.entries(createCrypto(random, timers))) {
    const get = (): unknown => {
      addNotice(`In Node, the global \`crypto\` has no \`${name}\`. Import it from \`node:crypto\`.`);
      return value;
    };
    Object.defineProperty(
      webCrypto,
      name,
      WEB_CRYPTO.has(name) ? { value, writable: true, enumerable: true } : { get },
    );
  }
  return webCrypto;
}

/** Hashes and seeded random values from `node:crypto`. */
export function createCrypto(random: () => number, { setImmediate }: Timers): object {
  const below = (limit: number): number => Math.floor(random() * limit);
  const getRandomValues = <View extends ArrayBufferView>(view: View): View => {
    const bytes = viewBytes(view);
    bytes.set(bytes.map(() => below(256)));
    return view;
  };
  /** If the last argument is a callback, it gets the result in a later turn of the event loop. */
  const allowCallback =
    (generate: (first: number, second?: number) => unknown) =>
    (...args: unknown[]): unknown => {
      const callback = typeof args.at(-1) === 'function' && (args.pop() as (...values: unknown[]) => void);
      const result = generate(...(args as [number, number?]));
      return callback ? void setImmediate(callback, null, result) : result;
    };
  return {
    subtle,
    createHash,
    createHmac: (name: string, key: Data) => wrapHash(hmac.create(findAlgorithm(name), toBytes(key))),
    hash: (name: string, data: Data, encoding = 'hex') => createHash(name).update(data).digest(encoding),
    getRandomValues,
    timingSafeEqual,
    randomBytes: allowCallback((size) => getRandomValues(Buffer.alloc(size))),
    randomInt: allowCallback((first, end) => (end === undefined ? below(first) : first + below(end - first))),
    randomUUID() {
      const bytes = getRandomValues(Buffer.alloc(16));
      // The version and variant bits of RFC 9562.
      bytes[6] = 0x40 | (bytes[6]! & 0x0f);
      bytes[8] = 0x80 | (bytes[8]! & 0x3f);
      return bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    },
  };
}
