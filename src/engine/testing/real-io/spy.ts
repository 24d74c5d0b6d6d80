type Method<Self> = (this: Self, ...args: unknown[]) => unknown;

/** Routes calls of a method through `around`, which must call `proceed`. Returns a function that undoes this. */
export function spy<Self extends object>(
  target: Self,
  name: string | symbol,
  around: (self: Self, args: unknown[], proceed: () => unknown) => unknown,
): () => void {
  const methods = target as Record<string | symbol, Method<Self>>;
  const own = Object.hasOwn(target, name) ? methods[name] : undefined;
  let isActive = true;
  function wrapper(this: Self, ...args: unknown[]): unknown {
    const proceed = (): unknown => (own ?? Object.getPrototypeOf(target)[name]).apply(this, args);
    return isActive ? around(this, args, proceed) : proceed();
  }
  methods[name] = wrapper;
  return () => {
    isActive = false;
    // Another library has wrapped the method since, and still calls this wrapper.
    if (methods[name] !== wrapper) return;
    if (own) methods[name] = own;
    else delete methods[name];
  };
}
