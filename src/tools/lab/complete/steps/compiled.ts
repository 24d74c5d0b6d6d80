import type { AnyNode } from 'acorn';
import { group } from 'd3-array';
import { code } from '#lib/words.ts';
import { textOf, type Source } from '#workbench/analysis/ast/source.ts';
import { keyOf, parentOf } from '#workbench/analysis/ast/tree.ts';
import { before, claimName, insertBlock, type Edit, type Step } from '../edits.ts';

const COMPILED = /\b(?:__esModule|__importDefault|__importStar|__awaiter|bullmq_1|ioredis_1)\b|\(0, \w+_1\./;
const MODULE_SUFFIX = /_\d+$/;

/** These must really work, so they cannot be left to a stand-in. */
const HELPERS = {
  __importDefault: '(mod) {\n  return mod.__esModule ? mod : { default: mod };\n}',
  __importStar: '(mod) {\n  return { default: mod, ...mod };\n}',
  __awaiter: `(self, args, _, body) {
  const steps = body.apply(self, args ?? []);
  const resume = async (method, input) => {
    const { done, value } = steps[method](input);
    return done ? value : Promise.resolve(value).then((result) => resume('next', result), (error) => resume('throw', error));
  };
  return resume('next');
}`,
};

function restoreIn(source: Source): Edit[] {
  const taken = new Set([...source.bindings.values()].map(({ id }) => id.name));
  return [...source.undeclared].flatMap(([module, uses]) => {
    const members = uses.map((use): AnyNode => parentOf(use)!);
    if (!MODULE_SUFFIX.test(module) || members.some((node) => node.type !== 'MemberExpression' || !keyOf(node)))
      return [];
    return [...group(members, (member) => keyOf(member)!)].flatMap(([key, same]) => {
      const stem = module.replace(MODULE_SUFFIX, '').replace(/^ioredis$/, 'Redis');
      const name = claimName(source, key === 'default' ? stem : key, taken);
      return same.map((member): Edit => {
        // A call is compiled to `(0, module_1.name)()`.
        const call = `(0, ${textOf(member)})`;
        const isCall = source.file.source.startsWith(call, member.start - 4);
        const [from, to] = isCall ? [member.start - 4, member.end + 1] : [member.start, member.end];
        return { file: source.file.name, from, to, text: name, additions: [] };
      });
    });
  });
}

/** Turns `config_1.redis` back into `redis` if the module is missing, so that later steps can tell what each name is. */
export const restoreImportedNames: Step = (tabs) =>
  tabs.filter(({ file }) => COMPILED.test(file.source)).flatMap(restoreIn);

/** Declares TypeScript's helpers, if they were left out or came from `tslib`. */
export const declareHelpers: Step = (tabs) =>
  tabs.flatMap((source) =>
    Object.entries(HELPERS).flatMap(([name, rest]) => {
      if (!source.undeclared.has(name)) return [];
      const block = `// Added: a helper that compiled TypeScript needs.\nfunction ${name}${rest}`;
      return insertBlock(source, before(source, []), block, [`the helper ${code(name)}`]);
    }),
  );
