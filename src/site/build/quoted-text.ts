/**
 * Finds the text that a lesson's components bring in from other files. A name that does not exist yields no text,
 * because the component reports it with a better message when the page is rendered.
 */
import { globSync, readFileSync } from 'node:fs';
import { readBullmqLua } from '#course/lesson/code/bullmq-lua.ts';
import { findRegions, STARTER_IMPORT } from '#course/lesson/code/example-source.ts';
import { excerptRequests } from '#course/lesson/code/excerpt-requests.ts';
import { cutExcerpt, type ExcerptRequest } from '#course/lesson/code/real-code.ts';
import { QUESTIONS, type QuestionName } from '#course/lesson/questions/index.ts';

const readFiles = (pattern: string): string =>
  globSync(pattern)
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');

/** The visible part of each example, starter test and quoted script. */
export function quotedCode(mdx: string): string[] {
  return [
    ...[...mdx.matchAll(/<Example\b[^>]*\sname="([^"]+)"/g)].flatMap(([, name]) => readExample(name!)),
    ...[...mdx.matchAll(/<StarterTest\b[^>]*\sregion="([^"]+)"/g)].flatMap(([, region]) =>
      findRegions(readFiles('examples/starter/{src,test}/*.js'), region!),
    ),
    ...excerptRequests(mdx).map(readExcerpt),
  ];
}

function readExample(name: string): string[] {
  const source = readFiles(`examples/${name}.js`);
  const starterFile = STARTER_IMPORT.exec(source)?.[1];
  return [
    starterFile ? readFiles(`examples/starter/${starterFile}`) : '',
    ...findRegions(source, 'recipe'),
    ...findRegions(source, 'shown'),
    readFiles(`examples/output/${name}.txt`),
  ];
}

function readExcerpt(request: ExcerptRequest): string {
  try {
    return cutExcerpt(readBullmqLua, request).code;
  } catch {
    return '';
  }
}

/** The opening variant of each question: its prompt, choices and explanation, and any code that it asks about. */
export function quotedQuestions(mdx: string): { prose: string; code: string }[] {
  return [...mdx.matchAll(/<Predict\s+question="([^"]+)"(?:\s+seed=\{(\d+)\})?/g)].map(([, name = '', seed = 1]) => {
    if (!Object.hasOwn(QUESTIONS, name)) return { prose: '', code: '' };
    const question = QUESTIONS[name as QuestionName](Number(seed));
    const choices = question.kind === 'pick' ? question.options : question.kind === 'order' ? question.items : [];
    const given = question.hidesGiven ? [] : question.given.map((words) => words.join(' '));
    return {
      prose: [question.prompt, ...choices, question.why].join(' '),
      code: [question.listing ?? '', ...given].join('\n'),
    };
  });
}
