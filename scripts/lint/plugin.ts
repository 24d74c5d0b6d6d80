/** The project's own lint rules, which oxlint loads. */
import type { RuleTester } from 'oxlint/plugins-dev';

type Rule = Parameters<RuleTester['run']>[1];

/** Where a promise is handed to something that waits for it. */
const AWAITED = new Set(['AwaitExpression', 'ReturnStatement', 'ArrowFunctionExpression']);

const awaitProperty: Rule = {
  create: (context) => ({
    'CallExpression[callee.object.name="fc"][callee.property.name="assert"]'(node) {
      if (!AWAITED.has(node.parent!.type))
        context.report({ node, message: 'Await fc.assert(), or the test ends before its property is checked.' });
    },
  }),
};

export default { meta: { name: 'course' }, rules: { 'await-property': awaitProperty } };
