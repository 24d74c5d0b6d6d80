import { format, formatWithOptions, inspect, stripVTControlCharacters } from 'node-inspect-extracted';
import { isDeepStrictEqual } from './deep-equal.ts';

export const PROMISIFY_CUSTOM = Symbol.for('nodejs.util.promisify.custom');

function promisify(original: Function): unknown {
  if (PROMISIFY_CUSTOM in original) return original[PROMISIFY_CUSTOM];
  return function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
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
  debuglog: () => (): void => {},
  // Output is not a terminal.
  styleText: (_style: unknown, text: string): string => text,
};
