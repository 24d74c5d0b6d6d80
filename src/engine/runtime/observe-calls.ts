/** Calls `observe` before a method runs. */
export function observeCalls<T extends object>(
  prototype: T,
  name: string,
  observe: (args: readonly unknown[], self: T) => void,
): void {
  const method = Reflect.get(prototype, name) as Function;
  Reflect.set(prototype, name, function (this: T, ...args: unknown[]) {
    observe(args, this);
    return method.apply(this, args);
  });
}
