/** Browser tests reach the source through the built site, so these rules map a changed file to what shows it. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { figureId } from '#course/figures/shared/catalogue/figure-id.ts';
import { figureNames, figureUses } from '#course/figures/testing/registration.ts';
import { contentFiles, urlOf } from '#site/build/course-files.ts';

interface Reach {
  readonly pages?: readonly string[];
  readonly figure?: string;
  /** Specs to run whole, by name, although they may not mention the pages. */
  readonly specs?: readonly string[];
}

/** These have a test for each page or figure, which is selected by its title. */
const SWEEPS = new Set(['figures', 'pages']);
/** These read every lesson. */
const COURSE_SPECS = [
  'cards',
  'cheat-sheet',
  'core-path',
  'course',
  'home',
  'lesson',
  'lesson-links',
  'markdown',
  'moved',
  'review',
  'search',
  'site',
];

/** Files that only Git, CI or the lint step reads. */
export const REPOSITORY_SETTINGS = /^(?:\.github\/|\.ci\/|\.gitattributes$|\.oxfmtrc\.json$|oxlint\.config\.ts$)/;

/** The first match wins. A file that matches nothing may affect any page. */
const RULES: readonly (readonly [RegExp, Reach])[] = [
  [/\.test\.ts$|^(?:docs|bench|e2e|tests\/(?:conformance|consumers|differential))\/|^[A-Z]+\.md$/, {}],
  [REPOSITORY_SETTINGS, {}],
  // npm reads this file when it packs the course.
  [/^\.gitignore$/, { specs: ['package'] }],
  [/^src\/engine\/testing\/README\.md$/, {}],
  // No page runs the testing package, but the course's command serves its simulator.
  [/^src\/engine\/testing\//, { specs: ['package'] }],
  [/^(?:public|scripts)\/cards\//, { specs: ['cards'] }],
  [/^src\/tools\/lab\//, { pages: ['/lab/', '/inspect/'], specs: ['lesson-links'] }],
  [/^src\/tools\/playground\//, { pages: ['/playground/'], specs: ['cards'] }],
  [/^src\/tools\/inspector\//, { pages: ['/inspect/'], specs: ['lesson-links'] }],
  [/^src\/engine\/diagnosis\//, { pages: ['/inspect/', '/field-notes/'], specs: ['lesson-links'] }],
  [
    /^src\/(?:practice\/build|engine\/checker)\//,
    { pages: ['/', '/build/', '/finish/'], specs: ['ending', 'exercise'] },
  ],
  [/^src\/practice\/score\//, { pages: ['/', '/score/'], specs: ['cards'] }],
  [/^src\/practice\/on-call\//, { pages: ['/on-call/'], specs: ['course', 'ending'] }],
  // The unit tests replay every figure's commands on a real server.
  [/^src\/engine\/redis\/commands\//, { pages: ['/playground/', '/lab/', '/build/'], specs: ['truth', 'package'] }],
];

const read = (file: string): string => readFileSync(file, 'utf8');

function findReach(file: string): Reach | undefined {
  const rule = RULES.find(([pattern]) => pattern.test(file));
  if (rule) return rule[1];
  if (/^content\/.*\.mdx$/.test(file) && existsSync(file))
    return { pages: [urlOf(file), ...(file.includes('/field-notes/') ? ['/field-notes/'] : [])], specs: COURSE_SPECS };
  const exercise = /^src\/practice\/exercises\/([^/]+)\//.exec(file)?.[1];
  const lesson = exercise && contentFiles('.').find((mdx) => read(mdx).includes(`<Exercise name="${exercise}"`));
  if (lesson) return { pages: [urlOf(lesson)], specs: ['drafts', 'exercise', 'markdown'] };
  const figure = /^src\/course\/figures\/([^/]+)\//.exec(file)?.[1];
  // Field notes and the playground also use the script figure.
  if (!figure || figure === 'script' || !figureNames().includes(figure)) return undefined;
  const pages = figureUses().flatMap((use) => (use.figure === figure ? urlOf(use.file) : []));
  return { figure, pages, specs: ['cards', 'markdown'] };
}

/** Whether a spec names one of the pages by its path, or the figure by its id or its title. */
function isMentioned({ pages = [], figure }: Reach, spec: string): boolean {
  // Specs that run under a base path leave out the first slash.
  if (pages.some((page) => new RegExp(`['\`}]${page.replace(/^\/(?=.)/, '/?')}['\`?#$]`).test(spec))) return true;
  if (!figure) return false;
  const title = /^ {2}title: '(.+)',$/m.exec(read(`src/course/figures/${figure}/Figure.tsx`))?.[1];
  const id = figureId(figure);
  return new RegExp(`['"#/]${id}['" /]|^ *${id}:`, 'm').test(spec) || (title !== undefined && spec.includes(title));
}

/** Lists the specs in a folder that mention anything that a change reaches, without their extension. */
function findVisitors(folder: string, reaches: readonly Reach[]): string[] {
  return globSync('*.spec.ts', { cwd: folder })
    .filter((file) => reaches.some((reach) => isMentioned(reach, read(`${folder}/${file}`))))
    .map((file) => file.replace('.spec.ts', ''));
}

/** Whether the specs of the `published` or `engines` step use a page or figure that these files can affect. */
export function isProjectAffected(project: string, files: readonly string[]): boolean {
  return files.map(findReach).some((reach) => !reach || findVisitors(`e2e/${project}`, [reach]).length > 0);
}

/** A pattern for Playwright's `--grep` that selects the quick and the affected tests. Undefined if any could be affected. */
export function matchBrowserTests(files: readonly string[]): string | undefined {
  const reaches = files.map(findReach);
  if (!reaches.every((reach) => reach !== undefined)) return undefined;
  const pages = reaches.flatMap((reach) => reach.pages ?? []);
  const figures = reaches.flatMap((reach) => reach.figure ?? []).map(figureId);
  const visitors = findVisitors('e2e', reaches).filter((spec) => !SWEEPS.has(spec));
  const patterns = [
    '@quick',
    ...[...visitors, ...reaches.flatMap((reach) => reach.specs ?? [])].map((spec) => ` ${spec}\\.spec\\.ts`),
    ...[...pages, ...figures].map((name) => ` ${name}[ :]`),
    ...(pages.length > 0 ? [String.raw` figures\.spec\.ts without JavaScript`] : []),
  ];
  return [...new Set(patterns)].join('|');
}
