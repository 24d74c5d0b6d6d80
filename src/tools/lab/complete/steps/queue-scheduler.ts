import type { AnyNode } from 'acorn';
import { importOf } from '#workbench/analysis/ast/imports.ts';
import { textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { isInFunction, parentOf, statementOf, variableOf } from '#workbench/analysis/ast/tree.ts';
import { commentOut, type Edit, type Step } from '../edits.ts';

const NAME = 'QueueScheduler';

/** Whether a use of the class is a statement that nothing else depends on. */
function isRemovable(use: AnyNode, source: Source): boolean {
  const construction = parentOf(use);
  if (construction?.type !== 'NewExpression' || isInFunction(use)) return false;
  const statement = statementOf(use);
  if (statement.type !== 'VariableDeclaration') return parentOf(construction) === statement;
  const binding = source.topLevel.get(variableOf(construction) ?? '');
  return statement.declarations.length === 1 && binding?.references.length === 0;
}

/** Older tutorials create a `QueueScheduler`, which stops the program before it reaches a job. */
export const removeQueueSchedulers: Step = (tabs) =>
  tabs.flatMap((source): Edit[] => {
    const binding = source.topLevel.get(NAME);
    if (binding && importOf(binding.id)?.module !== 'bullmq') return [];
    const uses = binding?.references ?? source.undeclared.get(NAME) ?? [];
    if (uses.length === 0 || !uses.every((use) => isRemovable(use, source))) return [];
    const additions = ['a comment in place of the obsolete `QueueScheduler`'];
    const reason = 'Removed, because workers have done this themselves since BullMQ 2.';
    const edits = uses.map((use) => commentOut(source, statementOf(use), reason, additions));
    if (!binding) return edits;
    // Node refuses to import a name that the package does not export.
    const statement = statementOf(binding.id);
    const text = textOf(statement).replace(/,\s*QueueScheduler\b|\bQueueScheduler\b,?\s*/, '');
    return [...edits, { file: source.file.name, from: statement.start, to: statement.end, text, additions }];
  });
