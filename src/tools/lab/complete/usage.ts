import type { AnyNode, NewExpression } from 'acorn';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { constantOf, isOwnExport, propertyOf, resolve } from '#workbench/analysis/ast/resolve.ts';
import { bindingOf, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { ancestorsOf, asMethodCall, isFunction, keyOf, methodCallsIn, parentOf } from '#workbench/analysis/ast/tree.ts';
import { copyValue } from './edits.ts';

/** The position of the options among each constructor's arguments. */
export const OPTIONS_INDEX = { Queue: 1, Worker: 2, QueueEvents: 1, FlowProducer: 0 } as const;
type ClassName = keyof typeof OPTIONS_INDEX;

/** The expressions that say which queue is meant. */
export interface QueueAddress {
  readonly name: AnyNode;
  readonly prefix: AnyNode | undefined;
}

export interface Instance {
  readonly kind: ClassName;
  readonly node: NewExpression;
  readonly options: AnyNode | undefined;
  /** Missing for a flow producer. */
  readonly address: QueueAddress | undefined;
}

/** A place that adds jobs. */
export interface Producer {
  readonly node: AnyNode;
  /** Missing if the queue cannot be worked out from the text. */
  readonly address: QueueAddress | undefined;
}

/** The BullMQ class that an expression names. One that is not imported yet counts. */
export function classOf(node: AnyNode): ClassName | undefined {
  const imported = importOf(node);
  const name = imported?.module === 'bullmq' ? imported.name : bindingOf(node) ? '' : textOf(node);
  return Object.hasOwn(OPTIONS_INDEX, name) ? (name as ClassName) : undefined;
}

function asInstance(node: AnyNode): Instance | undefined {
  if (node.type !== 'NewExpression') return undefined;
  const kind = classOf(node.callee);
  if (!kind) return undefined;
  const options = node.arguments[OPTIONS_INDEX[kind]];
  const name = kind === 'FlowProducer' ? undefined : node.arguments[0];
  return { kind, node, options, address: name && { name, prefix: propertyOf(options, 'prefix') } };
}

export const findInstances = (tabs: readonly Source[]): Instance[] =>
  tabs.flatMap(({ nodes }) => nodes.flatMap((node) => asInstance(node) ?? []));

export function findProducers(tabs: readonly Source[]): Producer[] {
  const nodes = tabs.flatMap((tab) => tab.nodes);
  const calls = methodCallsIn(nodes).flatMap(({ call, object, method }): Producer[] => {
    const isCreate = method === 'create' && textOf(object) === 'Job';
    if (!isCreate && !/^(?:add|addBulk|upsertJobScheduler)$/.test(method)) return [];
    const instance = asInstance(resolve(isCreate ? (call.arguments[0] ?? object) : object));
    if (instance) return instance.kind === 'Queue' ? [{ node: call, address: instance.address }] : [];
    // Sets and dates have `add` too, as in `date.add(1, 'day')`.
    const [name, data] = call.arguments;
    const isNamedJob = name?.type === 'Literal' && /queue$/i.test(textOf(object));
    const isJob = method !== 'add' || isNamedJob || (data !== undefined && data.type !== 'Literal');
    return isJob ? [{ node: call, address: undefined }] : [];
  });
  const flow = findInstances(tabs).find(({ kind }) => kind === 'FlowProducer');
  const flowJobs = nodes.flatMap((node): Producer[] => {
    if (!flow || node.type !== 'ObjectExpression') return [];
    const name = propertyOf(node, 'queueName');
    const prefix = propertyOf(node, 'prefix') ?? propertyOf(flow.options, 'prefix');
    return name && node.properties.some((part) => keyOf(part) === 'name') ? [{ node, address: { name, prefix } }] : [];
  });
  return [...calls, ...flowJobs];
}

/** `queue.name` is the name that the queue was given. */
function nameNode(node: AnyNode): AnyNode {
  const value = resolve(node);
  const owner = value.type === 'MemberExpression' && keyOf(value) === 'name' && asInstance(resolve(value.object));
  return (owner && owner.address?.name) || value;
}

export const queueNameOf = ({ name }: QueueAddress): string | undefined => constantOf(nameNode(name))?.toString();

/** Equal for two addresses of the same queue. */
export function keyOfAddress(address: QueueAddress): string {
  const { name, prefix } = address;
  const prefixKey = prefix ? (constantOf(prefix) ?? textOf(resolve(prefix))) : 'bull';
  return `${prefixKey}:${queueNameOf(address) ?? textOf(nameNode(name))}`;
}

/** Code for a queue's name and for the options argument, if it needs one, at a position. */
export function copyAddress(
  address: QueueAddress,
  source: Source,
  position: number,
): { name: string; options: string } | undefined {
  const name = copyValue(address.name, source, position) ?? copyValue(nameNode(address.name), source, position);
  const prefix = address.prefix ? copyValue(address.prefix, source, position) : '';
  if (name === undefined || prefix === undefined) return undefined;
  return { name, options: prefix && `, { ${prefix === 'prefix' ? prefix : `prefix: ${prefix}`} }` };
}

/** Code runs when the program starts, only in response to a job, or never. */
export type Reach = 'start' | 'job' | 'never';

function isExport(use: AnyNode): boolean {
  const owner = ancestorsOf(use).find(({ type }) => type !== 'Property' && type !== 'ObjectExpression')!;
  return (
    owner.type.startsWith('Export') ||
    (owner.type === 'AssignmentExpression' && /^(?:module\.)?exports\b/.test(textOf(owner.left)))
  );
}

/** For a function in `module.exports = { … }` or `exports.name = …`, its name and the expression that refers to it. */
export function asCommonJsExport(fn: AnyNode): { name: string; path: string } | undefined {
  const parent = parentOf(fn);
  const isProperty = parent?.type === 'Property' && parent.key.type === 'Identifier';
  const assignment = isProperty ? parentOf(parentOf(parent)!) : parent;
  if (assignment?.type !== 'AssignmentExpression') return undefined;
  const path = textOf(assignment.left) + (isProperty ? `.${textOf(parent.key)}` : '');
  const name = /^(?:module\.)?exports\.([\w$]+)$/.exec(path)?.[1];
  return name ? { name, path } : undefined;
}

/** Every use of a function or class, in any tab, other than an export. Undefined if it has no name. */
function usesOf(fn: AnyNode, tabs: readonly Source[]): AnyNode[] | undefined {
  const exported = asCommonJsExport(fn);
  // Another tab may call it under any name, so it only counts as unused in a program with one tab.
  if (exported && tabs.length === 1) {
    const isUse = (node: AnyNode): boolean =>
      node.type === 'MemberExpression' && keyOf(node) === exported.name && !isExport(node);
    return tabs[0]!.nodes.filter(isUse);
  }
  const parent = parentOf(fn);
  const id =
    fn.type === 'FunctionDeclaration' || fn.type === 'ClassDeclaration'
      ? fn.id
      : parent?.type === 'VariableDeclarator'
        ? parent.id
        : undefined;
  if (id?.type !== 'Identifier') return undefined;
  const elsewhere = tabs.flatMap(({ nodes, topLevel, bindings }) =>
    bindings.has(id)
      ? nodes.filter((node) => isOwnExport(node) && keyOf(node) === id.name)
      : [
          ...[...topLevel.values()].flatMap((binding) =>
            resolve(binding.id) === fn || resolve(binding.id) === id ? binding.references : [],
          ),
          ...nodes.filter((node) => node.type === 'MemberExpression' && keyOf(node) === id.name),
        ],
  );
  return [...(bindingOf(id)?.references ?? []), ...elsewhere].filter((use) => !isExport(use));
}

export function isTest(node: AnyNode): boolean {
  if (node.type !== 'CallExpression' || !node.arguments.some(isFunction)) return false;
  const callee = resolve(node.callee);
  // A helper of the reader's own takes the callback and runs it. A stand-in takes nothing.
  const isHelper = isFunction(callee) && callee.params.length > 0;
  return !isHelper && /^(?:describe|it|test|(?:before|after)(?:Each|All)?)\b/.test(textOf(node.callee));
}

/** The lab has no HTTP, so nothing calls a route's handler. */
export function isRoute(node: AnyNode): boolean {
  const { method = '', call } = asMethodCall(node) ?? {};
  const path = call?.arguments[0];
  return /^(?:get|post|put|patch|delete|all)$/.test(method) && path !== undefined && /^['"`]\//.test(textOf(path));
}

const MAX_CALLERS = 12;

export function reachOf(node: AnyNode, tabs: readonly Source[], seen = new Set<AnyNode>()): Reach {
  const parent = parentOf(node);
  if (!parent) return 'start';
  if (isFunction(node) || node.type === 'Identifier') {
    const { method = '', object } = asMethodCall(parent) ?? {};
    if (parent.type === 'NewExpression' && classOf(parent.callee) === 'Worker') return 'job';
    if (method === 'on' && object && /^(?:Worker|QueueEvents)$/.test(asInstance(resolve(object))?.kind ?? ''))
      return 'job';
    if (isRoute(parent) || isTest(parent)) return 'never';
  }
  const uses = isFunction(node) || node.type === 'ClassDeclaration' ? usesOf(node, tabs) : undefined;
  if (!uses) return reachOf(parent, tabs, seen);
  if (seen.has(node)) return 'never';
  // Following every caller would be slow, and code with this many is unlikely to be unused.
  if (seen.add(node).size > MAX_CALLERS) return 'start';
  const reaches = new Set(uses.map((use) => reachOf(use, tabs, seen)));
  return reaches.has('start') ? 'start' : reaches.has('job') ? 'job' : 'never';
}
