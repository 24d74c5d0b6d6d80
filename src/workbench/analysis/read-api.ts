/** Build-time only: provides `virtual:bullmq-api`. */
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type TypeScript from 'typescript';
import { CLASS_NAMES } from './api-types.ts';
import type { ApiClass, BullmqApi, Kind, Member, Option, Shape, ValueType } from './api-types.ts';

const ANYTHING: ValueType = { kinds: [] };
let cached: BullmqApi | undefined;

const indexedType = (type: TypeScript.Type): TypeScript.Type | undefined =>
  type.getNumberIndexType() ?? type.getStringIndexType();

/** Reads the options and methods of the installed BullMQ from its type declarations. */
export function readBullmqApi(): BullmqApi {
  return (cached ??= read());
}

function read(): BullmqApi {
  const require = createRequire(import.meta.url);
  // Required here, because the compiler is slow to load and most importers of this file never need it.
  const ts = require('typescript') as typeof TypeScript;
  const root = join(dirname(require.resolve('bullmq')), '../..');
  const entry = join(root, 'dist/esm/index.d.ts');
  const options = { strict: true, types: [], lib: ['lib.es5.d.ts'], module: ts.ModuleKind.Preserve };
  const host = ts.createCompilerHost(options);
  // Other packages' types stay unresolved, which saves most of the time.
  host.resolveModuleNameLiterals = (names, file) =>
    names.map(({ text }) =>
      text.startsWith('.') ? ts.resolveModuleName(text, file, options, host) : { resolvedModule: undefined },
    );
  const program = ts.createProgram([entry], options, host);
  const checker = program.getTypeChecker();
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)!)!);
  const shapes: Shape[] = [];
  const shapeIds = new Map<TypeScript.Type, number>();

  const docOf = (symbol: TypeScript.Symbol): string =>
    ts
      .displayPartsToString(symbol.getDocumentationComment(checker))
      .split(/\n\s*\n/)[0]!
      .replaceAll(/\s+/g, ' ')
      .split(/(?<!e\.g\.|i\.e\.)(?<=\.) (?=[A-Z])/)[0]!;

  function kindOf(type: TypeScript.Type): Kind | undefined {
    if (type.isIntersection()) return kindOf(type.types[0]!);
    if (type.flags & ts.TypeFlags.NumberLike) return 'number';
    if (type.flags & ts.TypeFlags.StringLike) return 'string';
    if (type.flags & ts.TypeFlags.BooleanLike) return 'boolean';
    if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.NonPrimitive))) return undefined;
    if (checker.isArrayType(type)) return 'array';
    return type.getCallSignatures().length > 0 ? 'function' : 'object';
  }

  function describeValue(declared: TypeScript.Type): ValueType {
    const type = checker.getNonNullableType(checker.getBaseConstraintOfType(declared) ?? declared);
    const parts = type.isUnion() ? type.types : [type];
    const kinds = [...new Set(parts.map(kindOf))];
    if (!kinds.every((kind) => kind !== undefined) || checker.typeToString(type) === '{}') return ANYTHING;
    const element = parts.find((part) => kindOf(part) !== 'string' && indexedType(part));
    if (element) return { kinds, element: describeValue(indexedType(element)!) };
    const records = parts.filter((part) => kindOf(part) === 'object' && isPlainData(part));
    return records.length > 0 ? { kinds, shape: shapeOf(type, records) } : { kinds };
  }

  const isPlainData = (type: TypeScript.Type): boolean =>
    type.getSymbol()?.name !== 'Error' &&
    type.getProperties().length > 0 &&
    !type.getProperties().some(({ flags }) => flags & ts.SymbolFlags.Method);

  /** Merges the alternatives of a union. The id is reserved first, because a flow's type contains itself. */
  function shapeOf(type: TypeScript.Type, alternatives: readonly TypeScript.Type[]): number {
    const known = shapeIds.get(type);
    if (known !== undefined) return known;
    const shape: Record<string, Option> = {};
    const id = shapes.push(shape) - 1;
    shapeIds.set(type, id);
    for (const property of alternatives.flatMap((alternative) => alternative.getProperties())) {
      const declared = checker.getTypeOfSymbol(property);
      const defined = checker.getNonNullableType(declared);
      if (defined.flags & ts.TypeFlags.Never) continue;
      const value = describeValue(declared);
      if (sizeOf(shape[property.name]?.value) > sizeOf(value)) continue;
      const detail = value.kinds.join(' | ');
      shape[property.name] = { detail, doc: docOf(property), value };
    }
    return id;
  }

  const sizeOf = (value: ValueType | undefined): number => Object.keys(shapes[value?.shape ?? -1] ?? {}).length;

  const parametersOf = ({ parameters }: TypeScript.Signature): ValueType[] =>
    parameters.map((parameter) =>
      ts.isRestParameter(parameter.valueDeclaration as TypeScript.ParameterDeclaration)
        ? ANYTHING
        : describeValue(checker.getTypeOfSymbol(parameter)),
    );

  function describeClass(className: string): ApiClass {
    const symbol = exported.find(({ name }) => name === className)!;
    const members: Record<string, Member> = {};
    const hidden = className === 'Job' ? [] : Object.getOwnPropertyNames(EventEmitter.prototype);
    for (const member of checker.getDeclaredTypeOfSymbol(symbol).getProperties()) {
      const flags = member.valueDeclaration ? ts.getCombinedModifierFlags(member.valueDeclaration) : 0;
      if (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) {
        hidden.push(member.name);
        continue;
      }
      const [signature] = checker.getTypeOfSymbol(member).getCallSignatures();
      const names = signature?.parameters.map(({ name }) => (name.startsWith('__') ? 'opts' : name));
      members[member.name] = {
        detail: names ? `(${names.join(', ')})` : '',
        doc: docOf(member),
        ...(signature && { parameters: parametersOf(signature) }),
      };
    }
    const [constructor] = checker.getTypeOfSymbol(symbol).getConstructSignatures();
    return { parameters: className === 'Job' ? [] : parametersOf(constructor!), members, hidden };
  }

  const classes = Object.fromEntries(CLASS_NAMES.map((name) => [name, describeClass(name)]));
  const { version } = require(join(root, 'package.json')) as { version: string };
  return { version, classes: classes as BullmqApi['classes'], shapes };
}
