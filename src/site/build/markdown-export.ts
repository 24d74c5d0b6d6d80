import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { COURSE, type CoursePage } from '../course-map.ts';
import type { Deployment } from './deployment.ts';
import { pageMarkdown } from './page-markdown.ts';

/**
 * Writes an `index.md` beside each page of the course, and for who reads by machine `llms.txt`, which lists them, and
 * `llms-full.txt`, which holds them all. See https://llmstxt.org.
 */
export function markdownExport(deployment: Deployment): AstroIntegration {
  return {
    name: 'markdown',
    hooks: { 'astro:build:done': ({ dir }) => writeMarkdown(fileURLToPath(dir), deployment) },
  };
}

function writeMarkdown(folder: string, { site = '', base }: Deployment): void {
  const addressOf = (path: string): string => site + base + path.slice(1);
  const write = (path: string, content: string): void => writeFileSync(join(folder, path), content);

  const pages = COURSE.map(({ url }) => {
    const address = addressOf(url);
    const text = pageMarkdown(readFileSync(join(folder, url, 'index.html'), 'utf8'), address);
    write(`${url}index.md`, text);
    return `<!-- ${address} -->\n\n${text}`;
  });
  const entryOf = ({ url, code, title, claim }: CoursePage): string =>
    `- [${[code, title].filter(Boolean).join(' ')}](${addressOf(`${url}index.md`)}): ${claim}`;
  const chapter = COURSE.find(({ kind }) => kind === 'chapter')!;
  const contents = `# ${chapter.title}

> An interactive course on Redis sorted sets, for engineers who want to know why a queue runs its jobs in the order it does: delays, retries, schedules, priorities and leaderboards, as BullMQ and EchoMQ run them.

Without \`index.md\` an address leads to the same page with figures that work. All pages in one file: [llms-full.txt](${addressOf('/llms-full.txt')}).

## Lessons

${COURSE.filter(({ code }) => code)
  .map(entryOf)
  .join('\n')}

## Beside them

${COURSE.filter(({ code }) => !code)
  .map(entryOf)
  .join('\n')}
`;
  write('llms.txt', contents);
  write('llms-full.txt', `${pages.join('\n')}`);
}
