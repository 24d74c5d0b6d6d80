import browserify from 'path-browserify';

/** The library would ask the host for its working directory, which is always `/` here. */
const resolve = (...parts: string[]): string => browserify.resolve('/', ...parts);

const posix = {
  ...browserify,
  resolve,
  relative: (from: string, to: string): string => browserify.relative(resolve(from), resolve(to)),
};

/** `node:path` as it is on Linux. */
export const path = { ...posix, posix };
