/** Finds options and methods that BullMQ would ignore or reject, without running the program. */
import { parseDuration } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import type { Kind } from './api-types.ts';
import { classes, hasMember, own } from './api.ts';
import { explainRemoved, isJobOption, suggestFix } from './explain-option.ts';
import { argumentsOf, exportNameOf } from './instances.ts';
import { findNearest } from './nearest.ts';
import { REMOVED_CLASSES, REMOVED_METHODS } from './removed.ts';
import { partsOf, perFile, SourceFile, type SyntaxNode } from './source-file.ts';
import { findCalls, findUses, type Call, type Use } from './uses.ts';
import { propertiesOf, valuesOf } from './values.ts';

export interface OptionProblem {
  /** 1-based. */
  line: number;
  from: number;
  to: number;
  /** Code is in backticks. */
  text: string;
}

type Finding = readonly [node: SyntaxNode, text: string];

const LITERAL_KINDS: Readonly<Record<string, Kind>> = {
  Number: 'number',
  String: 'string',
  TemplateString: 'string',
  BooleanLiteral: 'boolean',
  ObjectExpression: 'object',
  ArrayExpression: 'array',
};
const TIME_IN_MS = /^(?:delay|backoff|every|duration|ttl|lockDuration|lockRenewTime|stalledInterval)$/;

/** The problems in a file, in the order in which they appear. */
export function findOptionProblems(source: string): OptionProblem[] {
  let findings: Finding[];
  try {
    findings = inspect(new SourceFile(source));
  } catch (error) {
    // Code that is nested thousands of levels deep overflows the stack. Firefox calls that an InternalError.
    if (error instanceof RangeError || (error as Error).name === 'InternalError') return [];
    throw error;
  }
  return [...new Map(findings.map((finding) => [finding[0].from, finding])).values()]
    .map(([{ from, to }, text]) => ({ line: source.slice(0, from).split('\n').length, from, to, text }))
    .toSorted((a, b) => a.from - b.from);
}

function inspect(file: SourceFile): Finding[] {
  const calls = findCalls(file);
  const uses = findUses(file, calls);
  // One object is often shared by a queue and a worker, and each takes the options that it knows.
  const accepted = new Set(
    uses.flatMap(({ node, shape }) =>
      propertiesOf(file, node)
        .filter(({ name }) => shape && own(shape, name))
        .map(({ key }) => key.from),
    ),
  );
  return [
    ...uses.flatMap((use) => checkNames(file, use)).filter(([key]) => !accepted.has(key.from)),
    ...uses.flatMap((use) => checkType(file, use)),
    ...calls.flatMap((call) => [...checkMethod(file, call), ...checkData(file, call)]),
    ...checkClasses(file),
  ];
}

function checkNames(file: SourceFile, { node, shape, owner }: Use): Finding[] {
  if (!shape) return [];
  const properties = propertiesOf(file, node);
  const type = file.name(properties.find(({ name }) => name === 'type')?.value);
  const isCustomBackoff = owner === 'backoff' && !/^(?:fixed|exponential|)$/.test(type);
  return properties.flatMap(({ name, key }): Finding[] => {
    if (own(shape, name)) return [];
    const removed = explainRemoved(name, shape);
    if (removed) return [[key, removed]];
    const fix = suggestFix(name, shape, owner);
    // A custom strategy can read its own settings, and a spread object may have other uses.
    if (!fix && (isCustomBackoff || key.from < node.from || key.from > node.to)) return [];
    const place = /^(?:add|addBulk|upsertJobScheduler)\(\)$/.test(owner) ? 'here' : `in ${code(owner)}`;
    return [[key, `BullMQ has no ${code(name)} option ${place}. ${fix ?? 'It has no effect.'}`]];
  });
}

const withArticle = (kind: Kind): string => `${/^[aeiou]/.test(kind) ? 'an' : 'a'} ${kind}`;

function checkType(file: SourceFile, { node, type: { kinds }, owner, isArgument }: Use): Finding[] {
  const kind = own(LITERAL_KINDS, node.name);
  if (!kind || kinds.includes(kind) || (kind === 'array' && kinds.includes('object') && isArgument)) return [];
  const expected = kinds.map(withArticle).join(' or ');
  if (isArgument || owner.endsWith(')')) {
    // Arguments such as ids work as either numbers or strings.
    if (kind !== 'object' && !kinds.every((other) => other === 'object' || other === 'array')) return [];
    const isBullStyle = owner === 'add()' && kinds.includes('string');
    const advice = isBullStyle ? " The job's name comes first: `add(name, data, options)`." : '';
    return [
      [
        node.name === 'ObjectExpression' ? node.firstChild! : node,
        `${code(owner)} expects ${expected} here, not ${withArticle(kind)}.${advice}`,
      ],
    ];
  }
  const text = `${code(owner)} must be ${expected}, not ${withArticle(kind)}.`;
  if (kind !== 'string' || !TIME_IN_MS.test(owner)) return [[node, text]];
  const written = file.text(node).slice(1, -1);
  const ms = /^\d+$/.test(written) ? Number(written) : parseDuration(written);
  return [[node, `${text} It is in milliseconds${ms ? `, so write ${code(String(ms))}` : ''}.`]];
}

function checkMethod(file: SourceFile, { className, method, isGuess }: Call): Finding[] {
  if (!method) return [];
  const name = file.text(method);
  // A job and a promise of one are not told apart.
  if (/^(?:then|catch|finally)$/.test(name)) return [];
  const isAssigned = (): boolean =>
    file.all('AssignmentExpression').some(({ firstChild }) => file.text(firstChild?.lastChild) === name);
  const removed = own(REMOVED_METHODS[className] ?? {}, name);
  if ((!removed && (isGuess || hasMember(className, name))) || isAssigned()) return [];
  if (removed) return [[method, `${code(`${name}()`)} ${removed}`]];
  const meant = findNearest(name, Object.keys(classes[className].members));
  const text = `${code(className)} has no ${code(`${name}()`)} method.`;
  return [[method, meant ? `${text} Did you mean ${code(meant)}?` : text]];
}

/** The property names that a file reads, other than from a job's options. */
const namesReadIn = perFile((file) => {
  const members = file.all('PropertyName').filter(({ parent }) => !/opts\??\.\w+$/.test(file.text(parent)));
  const destructured = file.all('PatternProperty').map(({ firstChild }) => firstChild);
  return new Set([...members, ...destructured].map((node) => file.text(node)));
});

/** Finds `queue.add(name, options)`, where the options become the job's data. */
function checkData(file: SourceFile, { node, className, method, isGuess }: Call): Finding[] {
  // Other queues, including the one in Build a queue, do take their options second.
  if (isGuess && !file.source.includes('bullmq')) return [];
  const [name, data, options] = argumentsOf(node);
  if (className !== 'Queue' || file.text(method) !== 'add' || options || name?.name === 'ObjectExpression') return [];
  const properties = valuesOf(file, data).flatMap((object) => propertiesOf(file, object));
  const hasOnlyOptions = properties.every((property) => isJobOption(property.name) || property.name === 'repeat');
  // Data can have a `delay` or a `priority` of its own, so those are not evidence enough.
  const telling = hasOnlyOptions
    ? /^(?:delay|attempts|repeat|backoff|lifo|deduplication|removeOn\w+)$/
    : /^(?:backoff|removeOnComplete|removeOnFail)$/;
  const found = properties.find((property) => telling.test(property.name) && !namesReadIn(file).has(property.name));
  if (!found) return [];
  const advice = 'Options go in the third argument: `add(name, data, options)`.';
  return [[found.key, `${code(found.name)} is in the job's data, so BullMQ does not treat it as an option. ${advice}`]];
}

function checkClasses(file: SourceFile): Finding[] {
  return file.all('NewExpression').flatMap((node): Finding[] => {
    const callee = partsOf(node)[1];
    const name = exportNameOf(file, callee) ?? '';
    const advice = own(REMOVED_CLASSES, name);
    return advice ? [[callee!, `${code(name)} ${advice}`]] : [];
  });
}
