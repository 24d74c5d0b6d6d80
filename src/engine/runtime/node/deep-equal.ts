/** Node's deep equality. General-purpose libraries differ from it on errors, subclasses, coercion and cycles. */

type IsEqual = (a: unknown, b: unknown) => boolean;

const ERROR_FIELDS = ['name', 'message', 'cause', 'errors'];
const BOXES = [Number, String, Boolean, BigInt, Symbol];

export const isDeepStrictEqual: IsEqual = (a, b) => createComparison(true)(a, b);

/** Compares primitives with `==` and ignores prototypes, like `assert.deepEqual`. */
export const isDeepEqual: IsEqual = (a, b) => createComparison(false)(a, b);

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const tagOf = (value: object): string => Object.prototype.toString.call(value);

function createComparison(isStrict: boolean): IsEqual {
  /** The pairs that are being compared, so that a cycle ends. */
  const open: [object, object][] = [];
  const keysOf = (value: object): PropertyKey[] =>
    isStrict ? Reflect.ownKeys(value).filter((key) => isEnumerable(value, key)) : Object.keys(value);

  return function isEqual(a, b): boolean {
    if (Object.is(a, b)) return true;
    if (!isObject(a) || !isObject(b)) return !isStrict && !isObject(a) && !isObject(b) && a == b;
    if (tagOf(a) !== tagOf(b) || (isStrict && prototypeOf(a) !== prototypeOf(b))) return false;
    if (open.some(([left, right]) => left === a && right === b)) return true;
    open.push([a, b]);
    const keys = keysOf(a);
    const result =
      keys.length === keysOf(b).length &&
      hasSameContents(a, b, isEqual) &&
      keys.every((key) => isEnumerable(b, key) && isEqual(Reflect.get(a, key), Reflect.get(b, key)));
    open.pop();
    return result;
  };
}

function isEnumerable(value: object, key: PropertyKey): boolean {
  return Object.prototype.propertyIsEnumerable.call(value, key);
}

/** A program's `Date` is a subclass of the one that built-ins such as `structuredClone` use. */
function prototypeOf(value: object): unknown {
  return value instanceof Date && value.constructor.name === 'Date' ? Date.prototype : Object.getPrototypeOf(value);
}

/** Compares what two objects of the same kind hold outside their enumerable properties. */
function hasSameContents(a: object, b: object, isEqual: IsEqual): boolean {
  const hasSame = (field: string): boolean => isEqual(Reflect.get(a, field), Reflect.get(b, field));
  if (Array.isArray(a)) return hasSame('length');
  if (a instanceof Date || BOXES.some((box) => a instanceof box)) return Object.is(a.valueOf(), b.valueOf());
  if (a instanceof Error) return ERROR_FIELDS.every(hasSame);
  if (a instanceof RegExp) return ['source', 'flags', 'lastIndex'].every(hasSame);
  if (a instanceof URL) return hasSame('href');
  if (a instanceof ArrayBuffer || a instanceof DataView) return isEqual(toBytes(a), toBytes(b as typeof a));
  if (a instanceof Map || a instanceof Set) return hasSameMembers([...a], [...(b as Iterable<unknown>)], isEqual);
  return !(a instanceof WeakMap || a instanceof WeakSet || a instanceof Promise);
}

function toBytes(data: ArrayBuffer | DataView): Uint8Array {
  return data instanceof DataView
    ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
    : new Uint8Array(data);
}

/** Pairs each member with a different one of `others`, in any order. */
function hasSameMembers(members: readonly unknown[], others: unknown[], isEqual: IsEqual): boolean {
  return (
    members.length === others.length &&
    members.every((member) => {
      const index = others.findIndex((other) => isEqual(member, other));
      return index >= 0 && others.splice(index, 1).length > 0;
    })
  );
}
