import type { AnyNode } from 'acorn';
import { code } from '#lib/words.ts';
import { LIMITS } from '#engine/runtime/index.ts';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import { parseSource, sourceOf, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import {
  ancestorsOf,
  asMethodCall,
  isFunction,
  isInFunction,
  methodCallsIn,
  parentOf,
  statementOf,
  variableOf,
} from '#workbench/analysis/ast/tree.ts';
import { after, before, claimName, insertBlock, waitFor, type Edit, type Step } from '../edits.ts';
import { jobShapeOf, sampleJobs, WORK_MS, workerCode } from '../templates.ts';
import {
  classOf,
  copyAddress,
  findInstances,
  findProducers,
  keyOfAddress,
  queueNameOf,
  reachOf,
  type Instance,
  type QueueAddress,
} from '../usage.ts';

const labelOf = (address: QueueAddress): string => code(queueNameOf(address) ?? textOf(address.name));

/** False if the file uses the class's name for something else. */
function canConstruct(source: Source, name: string): boolean {
  const id = source.topLevel.get(name)?.id;
  return !id || importOf(id)?.module === 'bullmq';
}

const isExceptional = (node: AnyNode): boolean =>
  /^(?:CatchClause|IfStatement)$/.test(node.type) || /^(?:on|once|catch)$/.test(asMethodCall(node)?.method ?? '');

/** Whether the program ends itself in the normal course of events, and not just after a signal or an error. */
function exitsEarly(source: Source): boolean {
  return methodCallsIn(source.nodes).some(
    ({ call }) =>
      textOf(call.callee) === 'process.exit' &&
      !ancestorsOf(call).some(isExceptional) &&
      !/SIG(?:INT|TERM)/.test(source.file.source),
  );
}

/** The code that would wait a long time, or for ever, before the end of the file is reached. */
function findWaits(source: Source): AnyNode[] {
  return source.nodes.filter((node) => {
    if (node.type !== 'AwaitExpression' || isInFunction(node)) return false;
    const isInEndlessLoop = ancestorsOf(node).some(({ type }) => type.includes('While'));
    const called = node.argument.type === 'CallExpression' ? resolve(node.argument.callee) : undefined;
    const text = textOf(node) + (isFunction(called) ? textOf(called) : '');
    return isInEndlessLoop || /\b(?:waitUntilFinished|sleep|setTimeout|once|Promise)\(/.test(text);
  });
}

const workerBlock = ({ name, options }: { name: string; options: string }, source: Source): string =>
  `// Added: a worker, so that the jobs run.\n${workerCode(name, options, waitFor(source, WORK_MS))}`;

function addWorker(address: QueueAddress, tabs: readonly Source[]): Edit[] {
  const home = sourceOf(address.name);
  const additions = [`a worker for ${labelOf(address)}`];
  // A module's worker would start in every process that imports it, so a tab that adds jobs is preferred.
  const producer = findProducers(tabs).find(
    (found) => found.address && keyOfAddress(found.address) === keyOfAddress(address),
  );
  for (const source of new Set([producer ? sourceOf(producer.node) : home, home])) {
    if (exitsEarly(source) || !canConstruct(source, 'Worker')) continue;
    const waits = findWaits(source).filter(
      (node) => source !== home || node.start > address.name.start || isInFunction(address.name),
    );
    const position = before(source, waits);
    const copy = copyAddress(address, source, position);
    if (copy) return [insertBlock(source, position, workerBlock(copy, source), additions)];
  }
  // The worker needs a process of its own.
  const name = ['worker.js', 'added-worker.js'].find((free) => tabs.every(({ file }) => file.name !== free));
  if (!name || tabs.length >= LIMITS.files) return [];
  const empty = parseSource({ name, source: '' });
  const copy = copyAddress(address, empty, 0);
  return copy ? [{ file: name, from: 0, text: `${workerBlock(copy, empty)}\n`, additions }] : [];
}

function addProducer(instance: Instance, address: QueueAddress, all: readonly Instance[], taken: Set<string>): Edit[] {
  const source = sourceOf(instance.node);
  const isWorker = instance.kind === 'Worker';
  // Jobs must be there before the worker is stopped or asked for one.
  const stops = methodCallsIn(source.nodes)
    .filter(
      ({ call, object, method }) =>
        /^(?:close|pause|run|getNextJob)$/.test(method) && !isInFunction(call) && resolve(object) === instance.node,
    )
    .map(({ call }) => call);
  const isInspected = instance.kind === 'Queue' && !isInFunction(instance.node);
  const position = isInspected ? after(source, statementOf(instance.node)) : before(source, stops);
  const declared = all.find(
    ({ kind, node, address: other }) =>
      kind === 'Queue' &&
      other &&
      keyOfAddress(other) === keyOfAddress(address) &&
      sourceOf(node) === source &&
      source.topLevel.get(variableOf(node) ?? '')?.id.start === parentOf(node)?.start &&
      node.end <= position,
  );
  const existing = declared && variableOf(declared.node);
  const copy = copyAddress(address, source, position);
  if (!copy || !canConstruct(source, 'Queue')) return [];
  const queue = existing ?? claimName(source, 'queue', taken);
  const jobs = sampleJobs(jobShapeOf(isWorker ? instance.node.arguments[1] : undefined), source);
  const hasAwait = !source.isCommonJs || stops.some((call) => parentOf(call)?.type === 'AwaitExpression');
  const lines = [
    `// Added: a producer, so that there ${jobs.length === 1 ? 'is a job' : 'are jobs'} to run.`,
    ...(existing ? [] : [`const ${queue} = new Queue(${copy.name}${copy.options});`]),
    ...jobs.map((job) => `${hasAwait ? 'await ' : ''}${queue}.add(${job});`),
    ...(hasAwait && stops.length > 0 ? [waitFor(source, 1000)] : []),
  ];
  return [insertBlock(source, position, lines.join('\n'), [`a producer for ${labelOf(address)}`])];
}

type Addressed<T> = T & { readonly address: QueueAddress };

/** The first item for each queue. */
function byQueue<T extends { readonly address: QueueAddress | undefined }>(
  items: readonly T[],
): Map<string, Addressed<T>> {
  const found = new Map<string, Addressed<T>>();
  for (const item of items) {
    const { address } = item;
    if (address && !found.has(keyOfAddress(address))) found.set(keyOfAddress(address), { ...item, address });
  }
  return found;
}

const isComputed = ({ address }: { address: QueueAddress | undefined }): boolean =>
  !address || queueNameOf(address) === undefined;

/** Adds a worker for each queue that has jobs, and a producer for each worker that has none. */
export const addCounterparts: Step = (tabs) => {
  const instances = findInstances(tabs);
  const producers = findProducers(tabs).map((producer) => ({ ...producer, reach: reachOf(producer.node, tabs) }));
  const starters = producers.filter(({ reach }) => reach === 'start');
  const workers = byQueue(instances.filter(({ kind }) => kind === 'Worker'));
  const others = byQueue(instances.filter(({ kind }) => kind !== 'Worker'));
  const started = byQueue(starters);
  const fed = byQueue(producers.filter(({ reach }) => reach !== 'never'));

  const idle = [...workers].filter(([key]) => !(starters.length > 0 ? fed : started).has(key));
  // With no producer to go by, the queues that the program opens show which ones it means.
  const meant = starters.length > 0 ? started : new Map([...others].filter(([key]) => !fed.has(key)));
  const unserved = [...meant.keys()].filter((key) => !workers.has(key));
  // A worker on one queue and jobs on another is a mistake that the reader needs to see.
  if (unserved.length > 0 && idle.some(([key]) => starters.length > 0 || !others.has(key))) return [];

  const hasSubclass = tabs.some(({ nodes }) =>
    nodes.some((node) => 'superClass' in node && node.superClass && classOf(node.superClass)),
  );
  if (hasSubclass) return [];
  const hasUnknownQueue = starters.some(({ address }) => !address);
  const isBare = workers.size === 0 && starters.length === 0;
  // An invented job would hide that the reader's own was never added.
  const mayInvent = !starters.some(isComputed) && producers.every(({ reach }) => reach !== 'never');
  const downstream = idle.filter(([key]) => !fed.has(key));
  const needJobs = isBare ? [...others] : !mayInvent ? [] : downstream.length > 0 ? downstream : idle;
  const mayServeAny = [...workers].some(([key, worker]) => isComputed(worker) && !fed.has(key) && starters.length > 0);
  const withJobs = [...fed, ...(isBare || (hasUnknownQueue && workers.size === 0) ? others : [])];
  const needWorkers = withJobs.filter(
    ([key, item]) => !workers.has(key) && !mayServeAny && !(isComputed(item) && workers.size > 0),
  );
  const taken = new Set<string>();
  return [
    ...[...new Map<string, { address: QueueAddress }>(needWorkers).values()].flatMap(({ address }) =>
      addWorker(address, tabs),
    ),
    ...needJobs.flatMap(([, instance]) => addProducer(instance, instance.address, instances, taken)),
  ];
};
