import { format, formatWithOptions, inspect, stripVTControlCharacters } from 'node-inspect-extracted';
import { isDeepStrictEqual } from './deep-equal.ts';
import { invalidArgument } from './invalid-argument.ts';

export const PROMISIFY_CUSTOM = Symbol.for('nodejs.util.promisify.custom');

function promisify(original: Function): unknown {
  if (typeof original !== 'function') throw invalidArgument('original', 'of type function');
  if (PROMISIFY_CUSTOM in original) return original[PROMISIFY_CUSTOM];
  return function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  };
}

/** Debug logging is always off. As in Node, the first call passes the function that would log to the callback. */
function debuglog(_section: string, callback?: (log: () => void) => void): () => void {
  let pending = callback;
  return function log() {
    const notify = pending;
    pending = undefined;
    notify?.(log);
  };
}

/** The common functions of `node:util`. */
export const util = {
  format,
  formatWithOptions,
  inspect,
  stripVTControlCharacters,
  TextDecoder,
  TextEncoder,
  promisify: Object.assign(promisify, { custom: PROMISIFY_CUSTOM }),
  isDeepStrictEqual,
  // BullMQ's worker calls this on anything that a handler throws.
  types: { isNativeError: (value: unknown): boolean => Object.prototype.toString.call(value) === '[object Error]' },
  deprecate: (original: Function): Function => original,
  debuglog,
  // Output is not a terminal.
  styleText: (_style: unknown, text: string): string => text,
};
