/** Finds the steps in the rules’ advice that change data, and runs the ones that are code. */
import { readdirSync, readFileSync } from 'node:fs';

const CALL = /`((?:queue|job|child)\.\w+|[A-Z]{3,}(?: SET [\w-]+)?)[^`]*`/g;
/** Calls that only read, or that are advised as a change to the reader’s own code. */
const HARMLESS = /\.(?:get\w+|updateProgress|attemptsStarted|add)$|^(?:INFO|TIME|XREVRANGE|SENTINEL)$/;
const ADD_AGAIN = /\badd\b[^.]*\bagain\b/i;
const VERB = /\b(?:delete|remove|rename|move|kill|retry|requeue|resume|flush|drain|obliterate|promote)\b/gi;

/** The calls that a fix advises, and the manual steps in its other sentences. */
export function findSteps(fix: string): string[] {
  const steps = fix.split(/(?<=\.) (?=[A-Z`])/).flatMap((sentence) => {
    const calls = Array.from(sentence.matchAll(CALL), (match) => match[1]!).filter((name) => !HARMLESS.test(name));
    const verbs = calls.length > 0 ? [] : (sentence.replaceAll(/`[^`]*`/g, '').match(VERB) ?? []);
    return [...calls, ...verbs.map((verb) => verb.toLowerCase()), ...(ADD_AGAIN.test(sentence) ? ['add again'] : [])];
  });
  return [...new Set(steps)];
}

/** Every step in the source of the rules, as `owner: step`. The owner is a function, or an entry of `TROUBLES`. */
export function listAdvisedSteps(): string[] {
  const folder = new URL('../rules/', import.meta.url);
  const files = ['../advice.ts', ...readdirSync(folder).filter((name) => /(?<!\.test)\.ts$/.test(name))];
  const declarations = files.flatMap((file) =>
    readFileSync(new URL(file, folder), 'utf8')
      .split(/^(?=(?:export )?(?:const|function) | {2}'?[\w-]+'?: \{$)/m)
      .map((source) => ({ name: /^(?:export )?(?:const|function)? +'?([\w-]+)/.exec(source)?.[1], source })),
  );
  const constant = (word: string): string =>
    declarations.find(({ name }) => name === word)?.source.split(';\n')[0] ?? word;
  const steps = declarations.flatMap(({ name, source }) =>
    (source.match(/\bfix\b[: ].*?[,;]\n/gs) ?? [])
      .map((fix) => fix.replaceAll(/\b[A-Z]+(?:_[A-Z]+)+\b/g, constant))
      // Leaves only the backticks that mark code, and ends a sentence where a string ends.
      .map((fix) => fix.replaceAll(/(?<=fix: )`|\\(?=`)/g, '').replaceAll(/\.['"]/g, '. S'))
      .flatMap((fix) => findSteps(fix).map((step) => `${name}: ${step}`)),
  );
  return [...new Set(steps)].toSorted();
}

/**
 * Evaluates a call as the fix words it.
 * @param scope the variables that it names
 * @param args for a call that the fix gives without arguments
 */
export function evaluateCall(fix: string, name: string, scope: object, args: readonly unknown[]): Promise<unknown> {
  const code = Array.from(fix.matchAll(CALL)).find((match) => match[1] === name)![0];
  const variables = { ...scope, args };
  const body = `return ${code.slice(1, -1).replace('()', '(...args)')}`;
  // oxlint-disable-next-line no-new-func
  return new Function(...Object.keys(variables), body)(...Object.values(variables));
}

const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .trim()
    .replaceAll(' ', '-');

/** The source of the section that a finding links to, or of the whole page if the link has no anchor. */
export function readLinkedAdvice(link: string): string {
  const [path, anchor] = link.split('#');
  const page = readFileSync(`content${path!.slice(0, -1)}.mdx`, 'utf8');
  const sections = [...page.split(/^## /m), ...page.split(/^###? /m)];
  const text = anchor ? sections.find((section) => toAnchor(section.split('\n')[0]!) === anchor) : page;
  if (!text) throw new Error(`There is no section at ${link}`);
  return text;
}
