import { inspect } from 'node-inspect-extracted';
import { isDeepEqual, isDeepStrictEqual } from './deep-equal.ts';

type Message = string | Error;

class AssertionError extends Error {
  override name = 'AssertionError';
  code = 'ERR_ASSERTION';
}

function fail(message: Message = 'Failed', details?: object): never {
  throw message instanceof Error ? message : Object.assign(new AssertionError(message), details);
}

function ok(value: unknown, message: Message = 'The expression evaluated to a falsy value'): void {
  if (!value) fail(message);
}

/** Returns an assertion and its opposite. */
function comparisons(relation: string, holds: (actual: unknown, expected: unknown) => boolean): Function[] {
  return [true, false].map((wanted) => (actual: unknown, expected: unknown, message?: Message) => {
    if (holds(actual, expected) === wanted) return;
    fail(message ?? `Expected ${inspect(actual)} ${wanted ? 'to' : 'not to'} ${relation} ${inspect(expected)}`, {
      actual,
      expected,
    });
  });
}

function isMatch(actual: unknown, expected: unknown): boolean {
  return expected instanceof RegExp ? expected.test(String(actual)) : isDeepStrictEqual(actual, expected);
}

function isExpectedError(error: unknown, expected: unknown): boolean {
  if (expected instanceof RegExp) return isMatch(error, expected);
  if (typeof expected === 'function') {
    return expected === Error || expected.prototype instanceof Error
      ? error instanceof expected
      : expected(error) === true;
  }
  if (typeof expected !== 'object') return true;
  const fields = { ...expected, ...(expected instanceof Error && { name: expected.name, message: expected.message }) };
  return Object.entries(fields).every(([key, value]) => isMatch(Object(error)[key], value));
}

function throws(action: () => unknown, expected?: unknown, message: Message = 'Missing expected exception.'): void {
  try {
    action();
  } catch (error) {
    return ok(isExpectedError(error, expected), `Unexpected error: ${String(error)}`);
  }
  fail(message);
}

const settle = async (action: unknown): Promise<void> =>
  void (await (typeof action === 'function' ? action() : action));

function rejects(action: unknown, expected?: unknown, message: Message = 'Missing expected rejection.'): Promise<void> {
  return settle(action).then(
    () => fail(message),
    (error) => ok(isExpectedError(error, expected), `Unexpected error: ${String(error)}`),
  );
}

const [equal, notEqual] = comparisons('loosely equal', (a, b) => a == b || Object.is(a, b));
const [strictEqual, notStrictEqual] = comparisons('equal', Object.is);
const [deepEqual, notDeepEqual] = comparisons('loosely deep-equal', isDeepEqual);
const [deepStrictEqual, notDeepStrictEqual] = comparisons('deeply equal', isDeepStrictEqual);
const [match, doesNotMatch] = comparisons('match', isMatch);
const shared = {
  AssertionError,
  ok,
  fail,
  strictEqual,
  notStrictEqual,
  deepStrictEqual,
  notDeepStrictEqual,
  match,
  doesNotMatch,
  throws,
  rejects,
  doesNotThrow: (action: () => unknown) => void action(),
  doesNotReject: settle,
  ifError: (value: unknown) =>
    ok(value === null || value === undefined, `ifError got unwanted exception: ${String(value)}`),
};
const strict = Object.assign(ok.bind(undefined), shared, {
  equal: strictEqual,
  notEqual: notStrictEqual,
  deepEqual: deepStrictEqual,
  notDeepEqual: notDeepStrictEqual,
});

/** The common assertions of `node:assert`, with shorter messages. */
export const assert = Object.assign(ok.bind(undefined), shared, { equal, notEqual, deepEqual, notDeepEqual, strict });
