/** Node's error for an argument of the wrong type. @param expected completes “must be …” */
export function invalidArgument(name: string, expected: string): TypeError {
  return Object.assign(new TypeError(`The "${name}" argument must be ${expected}.`), { code: 'ERR_INVALID_ARG_TYPE' });
}
