import { DYNAMIC_IMPORT, IMPORT_META, METER } from '../compile.ts';
import { STANDARD_GLOBALS, type Globals } from '../node/globals.ts';
import { path } from '../node/path.ts';
import type { Require } from '../node/require.ts';
import { blame, toPosition } from '../position.ts';
import type { ProgramFile } from '../run-spec.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { linkTab, LOAD, type LinkedProgram } from './link.ts';
import { IMPORT } from './read-links.ts';
import { isFileSpecifier, matchTabs } from './resolve-tab.ts';

/** One tab in one process. */
export interface Instance {
  readonly file: ProgramFile;
  readonly module: { exports: object };
  readonly program: LinkedProgram;
  readonly evaluate: () => Promise<void> | void;
  hasStarted: boolean;
  /** The tab that first imported it. */
  importer?: Instance | undefined;
  /** Settles when a tab with a top-level `await` has finished. */
  finished?: Promise<void> | void;
}

const createError = (message: string, code: string): Error => Object.assign(new Error(message), { code });

/** A process's modules. Each tab is evaluated once per process, as a file is in Node. */
export class ModuleLoader {
  readonly #process: VirtualProcess;
  readonly #files: readonly ProgramFile[];
  readonly #globals: Globals;
  readonly #requirePackage: Require;
  readonly #main: ProgramFile | undefined;
  readonly #instances = new Map<ProgramFile, Instance>();

  /** @param main the file that the process was started with, unless it only imports it */
  constructor(process: VirtualProcess, globals: Globals, requirePackage: Require, main: ProgramFile | undefined) {
    this.#process = process;
    this.#files = process.world.spec.files;
    this.#globals = globals;
    this.#requirePackage = requirePackage;
    this.#main = main;
  }

  /** Prepares a tab without running it. @throws {SyntaxError} */
  open(file: ProgramFile): Instance {
    const known = this.#instances.get(file);
    if (known) return known;
    const globals = this.#globals;
    const module = { exports: {} };
    const filename = path.resolve(file.name);
    const dirname = path.dirname(filename);
    const require = (specifier: string): unknown => this.#require(specifier, instance);
    const main = file === this.#main ? module : this.#main && this.#instances.get(this.#main)?.module;
    const locals = {
      // Lookups through `with` are slow, so the names that tight loops use are bound directly.
      ...STANDARD_GLOBALS,
      Math: globals.Math,
      Date: globals.Date,
      [METER]: this.#process.meter,
      [IMPORT_META]: { url: `file://${filename}`, filename, dirname, main: file === this.#main },
      [LOAD]: (index: number) => this.#loadStaticImport(index, instance),
      [IMPORT]: require,
      [DYNAMIC_IMPORT]: (specifier: unknown) => this.#import(String(specifier), instance),
      require: Object.assign(require, { main }),
      module,
      exports: module.exports,
      __filename: filename,
      __dirname: dirname,
    };
    const program = linkTab(file, this.#files, Object.keys(locals));
    const evaluate = program.bind.call(globals)(...Object.values(locals));
    const instance: Instance = { file, module, program, evaluate, hasStarted: false };
    this.#instances.set(file, instance);
    return instance;
  }

  /** Runs a tab's top level, unless it has started already. */
  start(instance: Instance, importer?: Instance): Promise<void> | void {
    if (instance.hasStarted) return instance.finished;
    const { evaluate, file } = instance;
    instance.hasStarted = true;
    instance.importer = importer;
    try {
      this.#process.meter.step(toPosition(this.#files, file, 1));
      instance.finished = evaluate();
    } catch (error) {
      // The next `require` tries again, instead of getting half of the exports.
      this.#instances.delete(file);
      throw error;
    }
    return instance.finished;
  }

  /** Undefined for a package. @throws unless exactly one tab matches a path */
  #find(specifier: string, { file }: Instance): ProgramFile | undefined {
    if (!isFileSpecifier(specifier)) return undefined;
    const tabs = matchTabs(specifier, file, this.#files);
    if (tabs.length === 1) return tabs[0];
    if (tabs.length > 1) {
      const names = tabs.map(({ name }) => name).join(' or ');
      const message = `Cannot import '${specifier}' because it could mean ${names}. Use the tab's full name.`;
      throw createError(message, 'MODULE_NOT_FOUND');
    }
    const base = path.basename(path.resolve(specifier.replace(/^[~#$]/, ''))) || 'index';
    const name = /\.(?:[cm]?[jt]s|json)$/.test(base) ? base : `${base}${path.extname(file.name)}`;
    throw createError(
      `Cannot import '${specifier}' because no tab has that name. Add a tab named ${name}, or open the files together. ` +
        `This program has: ${this.#files.map((other) => other.name).join(', ')}.`,
      'MODULE_NOT_FOUND',
    );
  }

  #require(specifier: string, importer: Instance): unknown {
    if (specifier === 'module' || specifier === 'node:module')
      return { createRequire: () => (name: string) => this.#require(name, importer) };
    const tab = this.#find(specifier, importer);
    if (!tab) return this.#requirePackage(specifier);
    const instance = this.open(tab);
    if (instance.program.isAsync && !instance.hasStarted) {
      const message = `require() cannot load ${tab.name}, because it or one of its imports has a top-level await. Use import instead.`;
      throw createError(message, 'ERR_REQUIRE_ASYNC_MODULE');
    }
    void this.start(instance, importer);
    return instance.module.exports;
  }

  async #import(specifier: string, importer: Instance): Promise<unknown> {
    // The importer carries on before the module runs.
    await Promise.resolve();
    const tab = this.#find(specifier, importer);
    if (tab) await this.start(this.open(tab));
    const exports = Object(this.#require(specifier, importer));
    return Reflect.get(exports, '__esModule') ? exports : { ...exports, default: exports };
  }

  #loadStaticImport(index: number, importer: Instance): Promise<void> | void {
    const { specifier, line, names } = importer.program.imports[index]!;
    const position = toPosition(this.#files, importer.file, line);
    let tab: ProgramFile | undefined;
    try {
      tab = this.#find(specifier, importer);
      if (!tab) return void this.#require(specifier, importer);
    } catch (error) {
      throw blame(error, position);
    }
    const instance = this.open(tab);
    const { exportNames } = instance.program;
    const missing = exportNames && [...names].find((name) => !exportNames.has(name));
    if (missing) {
      const message = `The requested module '${specifier}' does not provide an export named '${missing}'`;
      throw blame(new SyntaxError(message), position);
    }
    for (let parent: Instance | undefined = importer; parent; parent = parent.importer)
      if (parent === instance) return guardPendingExports(instance);
    return this.start(instance, importer);
  }
}

/** In a cycle, reading an ES module's export before it is set is an error. */
function guardPendingExports({ module: { exports }, program }: Instance): void {
  for (const name of program.exportNames ?? []) {
    if (Object.hasOwn(exports, name)) continue;
    Object.defineProperty(exports, name, {
      configurable: true,
      enumerable: true,
      get() {
        throw new ReferenceError(`Cannot access '${name}' before initialization`);
      },
      set(value) {
        Object.defineProperty(exports, name, { value, writable: true });
      },
    });
  }
}
