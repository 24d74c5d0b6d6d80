import type { AnyNode } from 'acorn';
import { isAvailableAt, propertyOf, resolve } from '#workbench/analysis/ast/resolve.ts';
import { bindingOf, sourceOf, textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { methodCallsIn, statementOf } from '#workbench/analysis/ast/tree.ts';
import { afterImports, claimName, insertBlock, type Edit, type Step } from '../edits.ts';
import { findMissingNames } from '../names.ts';
import { nameRedisClass } from '../redis.ts';
import { REDIS_OPTIONS } from '../sample.ts';
import { findInstances, keyOfAddress, OPTIONS_INDEX, type Instance } from '../usage.ts';

const DEFAULT_CONNECTION = "{ host: '127.0.0.1', port: 6379 }";

/** Whether all of an object's properties can be read from the text. */
function isLiteral(node: AnyNode, depth = 0): boolean {
  const value = resolve(node);
  return (
    depth < 4 &&
    value.type === 'ObjectExpression' &&
    value.properties.every((part) => part.type === 'Property' || isLiteral(part.argument, depth + 1))
  );
}

function lacksConnection({ kind, node, options }: Instance): boolean {
  if (node.arguments.some(({ type }) => type === 'SpreadElement') || !textOf(node).endsWith(')')) return false;
  if (!options) return kind === 'FlowProducer' || node.arguments.length > 0;
  return isLiteral(options) && !propertyOf(options, 'connection');
}

const isSameQueue = ({ address: a }: Instance, { address: b }: Instance): boolean =>
  a !== undefined && b !== undefined && keyOfAddress(a) === keyOfAddress(b);

/** The connection that the rest of the program uses, so that everything reaches the same server and database. */
function chooseConnection(instance: Instance, all: readonly Instance[]): string {
  const source = sourceOf(instance.node);
  const sameQueue = all.filter((other) => isSameQueue(other, instance));
  const used = [...sameQueue, ...all].flatMap(({ options }) => propertyOf(options, 'connection') ?? []);
  const declared = [...source.topLevel].flatMap(([name, { id }]) =>
    /^(?:connection|redis(?:Connection|Options|Config))$/.test(name) ? id : [],
  );
  const chosen = [...used.flatMap((node) => [node, resolve(node)]), ...declared].find(
    (node) =>
      isAvailableAt(node, source, statementOf(instance.node).start) &&
      // A copy from another tab must not depend on a name that is still to be declared there.
      (sourceOf(node) === source || node.type === 'ObjectExpression'),
  );
  if (!chosen) {
    const isFree = !source.nodes.some(
      (node) => node.type === 'Identifier' && node.name === 'connection' && bindingOf(node),
    );
    return isFree ? 'connection' : claimName(source, 'redisConnection');
  }
  const text = textOf(chosen);
  const value = resolve(chosen);
  const isClosed = methodCallsIn(source.nodes).some(
    ({ object, method }) => /^(?:quit|disconnect)$/.test(method) && textOf(object) === text,
  );
  const retries = value.type === 'NewExpression' && !/maxRetriesPerRequest:\s*null/.test(textOf(value));
  // A worker refuses a client that limits its retries, and it cannot use one that has been closed.
  const needsOwn = (instance.kind === 'Worker' || instance.kind === 'QueueEvents') && (isClosed || retries);
  return needsOwn ? `{ ...${text}.options, maxRetriesPerRequest: null }` : text;
}

function insertOption(instance: Instance, connection: string, additions: readonly string[]): Edit {
  const { kind, node, options } = instance;
  const { name: file, source: text } = sourceOf(node).file;
  const option = connection === 'connection' ? connection : `connection: ${connection}`;
  if (options?.type === 'ObjectExpression') {
    const space = /^\s*/.exec(text.slice(options.start + 1))?.[0] ?? '';
    const inserted =
      options.properties.length === 0 && !space ? ` ${option} ` : `${space}${option},${space ? '' : ' '}`;
    return { file, from: options.start + 1, text: inserted, additions };
  }
  if (options)
    return { file, from: options.start, to: options.end, text: `{ ${option}, ...${textOf(options)} }`, additions };
  const last = node.arguments.at(-1);
  if (!last) return { file, from: node.end - 1, text: `{ ${option} }`, additions };
  const padding = ', null'.repeat(OPTIONS_INDEX[kind] - node.arguments.length);
  // A type assertion or a bracket may follow the last argument.
  const rest = text.slice(last.end, node.end - 1);
  const from = /^\s*(?:,|\/[/*]|$)/.test(rest) ? last.end : last.end + rest.replace(/,?\s*$/, '').length;
  return { file, from, text: `${padding}, { ${option} }`, additions };
}

const hasDefault = ({ kind }: Instance): boolean => kind === 'Queue' || kind === 'FlowProducer';

export const hasConnectionGap = (tabs: readonly Source[]): boolean =>
  findInstances(tabs).some((instance) => lacksConnection(instance) && !hasDefault(instance));

/** The code of the queues and flow producers that use the default connection. Another one might reach other keys. */
export const findDefaultClients = (tabs: readonly Source[]): string[] =>
  findInstances(tabs).flatMap((instance) =>
    hasDefault(instance) && lacksConnection(instance) ? textOf(instance.node) : [],
  );

/**
 * Gives a connection to everything that has none, apart from the reader's own default clients.
 * @param hadGap whether that includes the reader's own code, and so deserves a mention
 */
export function insertConnections(tabs: readonly Source[], defaultClients: readonly string[], hadGap: boolean): Edit[] {
  const all = findInstances(tabs);
  const untouched = all.filter(({ node }) => defaultClients.includes(textOf(node)));
  return all
    .filter((instance) => lacksConnection(instance) && !untouched.includes(instance))
    .map((instance) => {
      const followsDefault = untouched.some((other) => !other.address || isSameQueue(other, instance));
      const connection = followsDefault ? DEFAULT_CONNECTION : chooseConnection(instance, all);
      return insertOption(instance, connection, hadGap ? ['a connection'] : []);
    });
}

/** Declares connection options, ioredis clients, pipelines and transactions. */
export const declareConnections: Step = (tabs) =>
  tabs.flatMap((source) => {
    const usesBullMq = findInstances(tabs).length > 0;
    const declarations = findMissingNames(source).flatMap(({ name, role }) => {
      if (role !== 'client' && role !== 'batch' && role !== 'connection') return [];
      const options =
        role === 'client' && usesBullMq ? [...REDIS_OPTIONS, 'maxRetriesPerRequest: null'] : REDIS_OPTIONS;
      const object = `{\n${options.map((option) => `  ${option},\n`).join('')}}`;
      const batch = role === 'batch' ? `.${name.startsWith('pipe') ? 'pipeline' : 'multi'}()` : '';
      return `const ${name} = ${role === 'connection' ? object : `new ${nameRedisClass(source)}(${object})${batch}`};`;
    });
    if (declarations.length === 0) return [];
    const block = ['// Added: where to find Redis.', ...declarations].join('\n');
    return insertBlock(source, afterImports(source), block, ['a connection']);
  });
