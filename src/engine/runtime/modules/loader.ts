import { METER } from '../counters.ts';
import { STANDARD_GLOBALS, type Globals } from '../node/globals.ts';
import { path } from '../node/path.ts';
import type { Require } from '../node/require.ts';
import { blame, toPosition } from '../position.ts';
import type { ProgramFile } from '../run-spec.ts';
import type { VirtualProcess } from '../virtual-process.ts';
import { hasNamespace, lacksExport } from './graph.ts';
import { linkTab, LOAD, type LinkedProgram } from './link-tab.ts';
import { bindImport, ModuleExports, type Getter } from './module-exports.ts';
import type { StaticImport } from './read-links.ts';
import { DYNAMIC_IMPORT, EXPORT, IMPORT_META } from './remove-syntax.ts';
import { isFileSpecifier, matchTabs } from './resolve-tab.ts';

/** One tab in one process. */
export interface Instance {
  readonly file: ProgramFile;
  readonly module: { exports: object };
  readonly program: LinkedProgram;
  /** Used instead of `module.exports` by an ES module. */
  readonly exports: ModuleExports;
  /** A getter for each variable that it imports. */
  readonly imports: object;
  readonly evaluate: () => Promise<void> | void;
  hasStarted: boolean;
  /** The tab that first imported it. */
  importer?: Instance | undefined;
  /** Settles when a tab with a top-level `await` has finished. */
  finished?: Promise<void> | void;
}

const isEsModule = ({ module, exports }: Instance): boolean => module.exports === exports.namespace;

const createError = (message: string, code: string): Error => Object.assign(new Error(message), { code });

/** A process's modules. Each tab is evaluated once per process, as a file is in Node. */
export class ModuleLoader {
  readonly #process: VirtualProcess;
  readonly #files: readonly ProgramFile[];
  readonly #globals: Globals;
  readonly #requirePackage: Require;
  readonly #main: ProgramFile | undefined;
  readonly #instances = new Map<ProgramFile, Instance>();
  /** What `import` sees of each package and CommonJS tab, by its `module.exports`. */
  readonly #wrapped = new Map<unknown, ModuleExports>();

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
      [EXPORT]: (name: string, get: Getter) => instance.exports.add(name, get),
      [DYNAMIC_IMPORT]: (specifier: unknown) => this.#import(String(specifier), instance),
      require: Object.assign(require, { main }),
      module,
      exports: module.exports,
      __filename: filename,
      __dirname: dirname,
    };
    const program = linkTab(file, this.#files, Object.keys(locals));
    const imports: object = Object.create(null);
    for (const local of program.importedNames)
      bindImport(imports, local, () => {
        throw new ReferenceError(`Cannot access '${local}' before initialization`);
      });
    const exports = new ModuleExports(program.hasCommonJsExports);
    if (hasNamespace(program)) locals.exports = module.exports = exports.namespace;
    const evaluate = program.bind.call({ globals, imports })(...Object.values(locals));
    const instance: Instance = { file, module, program, exports, imports, evaluate, hasStarted: false };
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
    return isEsModule(instance) ? instance.exports.required : instance.module.exports;
  }

  async #import(specifier: string, importer: Instance): Promise<unknown> {
    // The importer carries on before the module runs.
    await Promise.resolve();
    const tab = this.#find(specifier, importer);
    if (!tab) return this.#wrapPackage(this.#require(specifier, importer)).namespace;
    const instance = this.open(tab);
    await this.start(instance);
    return this.#exportsOf(instance).namespace;
  }

  #loadStaticImport(index: number, importer: Instance): Promise<void> | void {
    const link = importer.program.imports[index]!;
    const { specifier, line, bindings } = link;
    const position = toPosition(this.#files, importer.file, line);
    let tab: ProgramFile | undefined;
    try {
      tab = this.#find(specifier, importer);
      if (!tab) {
        const exports = this.#require(specifier, importer);
        return bind(link, importer, exports, () => this.#wrapPackage(exports));
      }
    } catch (error) {
      throw blame(error, position);
    }
    const instance = this.open(tab);
    const missing = bindings.find(
      ({ imported, isUsed }) => isUsed && imported && lacksExport(tab, this.#files, imported),
    );
    if (missing) {
      const message = `The requested module '${specifier}' does not provide an export named '${missing.imported}'`;
      throw blame(new SyntaxError(message), position);
    }
    const bindTab = (): void => bind(link, importer, instance.module.exports, () => this.#exportsOf(instance));
    // A module in a cycle can call the importer's functions, which use these names.
    if (isEsModule(instance)) bindTab();
    let parent: Instance | undefined = importer;
    while (parent && parent !== instance) parent = parent.importer;
    const finished = parent ? undefined : this.start(instance, importer);
    // CommonJS code can replace `module.exports` until it ends.
    if (hasNamespace(instance.program) && !instance.program.hasCommonJsExports) return finished;
    return finished ? finished.then(bindTab) : bindTab();
  }

  #exportsOf(instance: Instance): ModuleExports {
    const { exports } = instance.module;
    return isEsModule(instance)
      ? instance.exports
      : this.#wrap(exports, { default: exports, 'module.exports': exports });
  }

  /** A package that was compiled from an ES module keeps its default export. */
  #wrapPackage(exports: unknown): ModuleExports {
    const { __esModule: isCompiled, default: defaultExport } = Object(exports);
    return this.#wrap(exports, { default: isCompiled ? defaultExport : exports });
  }

  #wrap(exports: unknown, added: object): ModuleExports {
    if (!this.#wrapped.has(exports)) this.#wrapped.set(exports, ModuleExports.from(added, exports));
    return this.#wrapped.get(exports)!;
  }
}

/**
 * Makes the names of one import refer to a module's exports.
 * @param named holds the named exports, including any that it inherits
 * @param getExports is only called if it is needed, because most imports only take names
 */
function bind(link: StaticImport, importer: Instance, named: unknown, getExports: () => ModuleExports): void {
  for (const { local, imported } of link.bindings) {
    const source = imported === undefined || imported === 'default' ? getExports().namespace : Object(named);
    bindImport(importer.imports, local, () => (imported === undefined ? source : source[imported]));
  }
  if (link.exportsAll) importer.exports.addAll(getExports());
}
