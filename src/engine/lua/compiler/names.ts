import type { Expression, Logical } from '../language/ast.ts';
import { isTruthy } from '../runtime/lua.ts';
import { cString } from '../runtime/number.ts';

/**
 * What an error message calls an operand, such as `local 'x'`; undefined where Lua knows no name. The real Lua looks
 * which instruction loaded the operand, following every jump on the way.
 */
export function nameOf(node: Expression): string | undefined {
  switch (node.type) {
    case 'Local':
      return `local '${node.variable.name}'`;
    case 'Upvalue':
      return `upvalue '${node.name}'`;
    case 'Global':
      return `global '${node.name}'`;
    case 'Index':
      return `field '${fieldOf(node.key) ?? '?'}'`;
    case 'Parenthesised':
      return nameOf(node.expression);
    case 'Logical':
      return follow(node).name;
    default:
      return undefined;
  }
}

/** The text that is a key; undefined where it is none, or known only when it runs. */
function fieldOf(key: Expression): string | undefined {
  if (key.type === 'Parenthesised') return fieldOf(key.expression);
  if (key.type === 'Logical' && isUntested(key)) return fieldOf(key.right);
  return key.type === 'Constant' && typeof key.value === 'string' ? cString(key.value) : undefined;
}

/** Whether the left side is a constant that always leads to the right one. */
function isUntested({ left, operator }: Logical): boolean {
  return left.type === 'Constant' && isTruthy(left.value) === (operator === 'and');
}

/** Where the way leads from what is evaluated first: it is tested and jumps out as true or false, or it is the value. */
interface Way {
  readonly name: string | undefined;
  readonly leads: 'out as true' | 'out as false' | 'on';
}

/** @param parent the operator whose left side the expression is, which tests it: what was tested has no name */
function follow(node: Expression, parent?: Logical['operator']): Way {
  if (node.type === 'Parenthesised') return follow(node.expression, parent);
  if (node.type === 'Logical') {
    const toRight = node.operator === 'and' ? 'out as true' : 'out as false';
    const left = follow(node.left, node.operator);
    return isUntested(node) || left.leads === toRight ? follow(node.right, parent) : left;
  }
  if (parent === undefined) return { name: nameOf(node), leads: 'on' };
  return { name: undefined, leads: parent === 'and' ? 'out as false' : 'out as true' };
}
