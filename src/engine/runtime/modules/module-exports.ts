export type Getter = () => unknown;

/** What a module offers to `import`. Each value is read when it is used, so importers see later assignments. */
export class ModuleExports {
  readonly #getters = new Map<string | symbol, Getter>();
  /** The modules that have an `export * from` this one. */
  readonly #reexporters: ModuleExports[] = [];
  #flagged: ModuleExports | undefined;
  /** Like Node's module namespace object: read-only, and sorted by name. */
  readonly namespace: object;

  /** @param isWritable whether the module can also add exports by assigning to `exports` */
  constructor(isWritable = false) {
    const getters = this.#getters;
    const symbols: Record<string | symbol, unknown> = { __proto__: null, [Symbol.toStringTag]: 'Module' };
    this.namespace = new Proxy(symbols, {
      has: (_, name) => getters.has(name),
      get: (_, name) => (getters.has(name) ? getters.get(name)!() : symbols[name]),
      set: (_, name, value) => isWritable && !!getters.set(name, () => value),
      ownKeys: () => [...getters.keys()].toSorted(),
      getOwnPropertyDescriptor: (_, name) =>
        getters.has(name) ? { value: getters.get(name)!(), enumerable: true, configurable: true } : undefined,
      defineProperty: () => isWritable,
      deleteProperty: (_, name) => !getters.has(name),
    });
  }

  /** The properties of the given objects, such as a package. */
  static from(...objects: unknown[]): ModuleExports {
    const result = new ModuleExports();
    for (const object of objects)
      for (const name of Object.keys(object ?? {})) result.add(name, () => Reflect.get(Object(object), name));
    return result;
  }

  /** What `require()` returns. As in Node, a flag tells compiled code that there is a default export. */
  get required(): object {
    if (!this.#getters.has('default')) return this.namespace;
    if (!this.#flagged) {
      this.#flagged = ModuleExports.from({ __esModule: true });
      this.#flagged.add('default', this.#getters.get('default')!);
      this.#flagged.addAll(this);
    }
    return this.#flagged.namespace;
  }

  /** The first export of a name wins, and a module adds its own before it loads any other. */
  add(name: string | symbol, get: Getter): void {
    if (this.#getters.has(name)) return;
    this.#getters.set(name, get);
    if (name !== 'default') for (const other of this.#reexporters) other.add(name, get);
  }

  /** Does what `export * from` does. In an import cycle, the source gets some of its exports later. */
  addAll(source: ModuleExports): void {
    source.#reexporters.push(this);
    for (const [name, get] of source.#getters) if (name !== 'default') this.add(name, get);
  }
}

/** Defines an imported variable in a file's scope. */
export function bindImport(scope: object, name: string, get: Getter): void {
  Object.defineProperty(scope, name, {
    configurable: true,
    get,
    set() {
      throw new TypeError('Assignment to constant variable.');
    },
  });
}
