/** Pairs the values that a program passes to BullMQ with the types that BullMQ expects. */
import type { ClassName, Shape, ValueType } from './api-types.ts';
import { classes, JOB_OPTIONS, own, shapeOf } from './api.ts';
import { argumentsOf, asClassName, classOf, exportNameOf, guessClassOf, methodCallOf } from './instances.ts';
import { partsOf, type SourceFile, type SyntaxNode } from './source-file.ts';
import { itemsOf, propertiesOf, valuesOf } from './values.ts';

export interface Call {
  readonly node: SyntaxNode;
  readonly className: ClassName;
  /** Undefined for a constructor. */
  readonly method?: SyntaxNode;
  /** The class was guessed from a variable's name. */
  readonly isGuess?: boolean;
}

export interface Use {
  readonly node: SyntaxNode;
  readonly type: ValueType;
  readonly shape: Shape | undefined;
  /** What receives the value, such as `new Worker()` or `backoff`. */
  readonly owner: string;
  readonly isArgument: boolean;
  readonly call: Call;
}

export function findCalls(file: SourceFile): Call[] {
  return file.all('NewExpression', 'CallExpression').flatMap((node): Call[] => {
    if (node.name === 'NewExpression') {
      const className = asClassName(exportNameOf(file, partsOf(node)[1]));
      // Node and browsers have a Worker too, which takes its options second.
      const isThread = className === 'Worker' && argumentsOf(node).length < 3;
      return className && !isThread ? [{ node, className }] : [];
    }
    const call = methodCallOf(node);
    if (!call) return [];
    const { receiver, method } = call;
    const className = classOf(file, receiver);
    if (className) return [{ node, className, method }];
    const guess = guessClassOf(file, receiver);
    return guess && fitsGuess(file, node, file.text(method), guess)
      ? [{ node, className: guess, method, isGuess: true }]
      : [];
  });
}

/** Many things have an `add` method, so its arguments must look like BullMQ's too. */
function fitsGuess(file: SourceFile, call: SyntaxNode, method: string, guess: ClassName): boolean {
  if (method !== 'add') return /^(?:addBulk|upsertJobScheduler)$|Repeatable/.test(method);
  const [first, ...others] = argumentsOf(call);
  if (guess === 'FlowProducer') return /\bqueueName\b/.test(file.text(first));
  return others.length === 2 || (others.length === 1 && first!.name.endsWith('String'));
}

export function findUses(file: SourceFile, calls: readonly Call[]): Use[] {
  const uses: Use[] = [];
  for (const call of calls) {
    const seen = new Set<string>();
    const visit = (expression: SyntaxNode, type: ValueType, owner: string, isArgument = false): void => {
      const key = `${expression.from} ${owner}`;
      if (type.kinds.length === 0 || seen.has(key)) return;
      seen.add(key);
      const shape = shapeOf(type);
      const isList = type.kinds.includes('array');
      if (isList && type.element) for (const item of itemsOf(file, expression)) visit(item, type.element, owner);
      for (const node of valuesOf(file, expression)) {
        uses.push({ node, type, shape, owner, isArgument, call });
        for (const { name, value } of propertiesOf(file, node)) {
          const inner = shape ? own(shape, name)?.value : isList ? undefined : type.element;
          // The defaults are merged into each job's options, so they accept more than their type says.
          if (inner) visit(value, name === 'defaultJobOptions' ? JOB_OPTIONS : inner, name);
        }
      }
    };
    const api = classes[call.className];
    const method = file.text(call.method);
    const parameters = call.method ? own(api.members, method)?.parameters : api.parameters;
    const owner = call.method ? `${method}()` : `new ${call.className}()`;
    for (const [index, argument] of argumentsOf(call.node).entries()) {
      const type = parameters?.[index];
      if (!type || argument.name === 'Spread') break;
      visit(argument, type, owner, true);
    }
  }
  return uses;
}
