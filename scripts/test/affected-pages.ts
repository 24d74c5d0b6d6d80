/** Browser tests reach the source through the built site, so these rules map a changed file to what shows it. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { figureNames, figureUses } from '#course/figures/testing/registration.ts';
import { urlOf } from '#site/build/course-files.ts';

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

/** The first match wins. A file that matches nothing may affect any page. */
const RULES: readonly (readonly [RegExp, Reach])[] = [
  [/\.test\.ts$|^(?:docs|bench|e2e|tests\/(?:conformance|consumers|differential))\/|^[A-Z]+\.md$/, {}],
  [/^(?:public|scripts)\/cards\//, { specs: ['cards'] }],
  [/^src\/tools\/lab\//, { pages: ['/lab/', '/inspect/'], specs: ['lesson-links'] }],
  [/^src\/tools\/playground\//, { pages: ['/playground/'], specs: ['cards'] }],
  [/^src\/tools\/inspector\//, { pages: ['/inspect/'], specs: ['lesson-links'] }],
  [/^src\/engine\/diagnosis\//, { pages: ['/inspect/', '/field-notes/'], specs: ['lesson-links'] }],
  [
    /^src\/(?:practice\/build|engine\/checker)\//,
    { pages: ['/', '/build/', '/finish/'], specs: ['ending', 'exercise'] },
  ],
  [/^src\/practice\/on-call\//, { pages: ['/on-call/'], specs: ['course', 'ending'] }],
  // The unit tests replay every figure's commands on a real server.
  [/^src\/engine\/redis\/commands\//, { pages: ['/playground/', '/lab/', '/build/'], specs: ['truth', 'package'] }],
];

function findReach(file: string): Reach | undefined {
  const rule = RULES.find(([pattern]) => pattern.test(file));
  if (rule) return rule[1];
  if (/^content\/.*\.mdx$/.test(file) && existsSync(file))
    return { pages: [urlOf(file), ...(file.includes('/field-notes/') ? ['/field-notes/'] : [])], specs: COURSE_SPECS };
  const figure = /^src\/course\/figures\/([^/]+)\//.exec(file)?.[1];
  // Field notes and the playground also use the script figure.
  if (!figure || figure === 'script' || !figureNames().includes(figure)) return undefined;
  const pages = figureUses().flatMap((use) => (use.figure === figure ? urlOf(use.file) : []));
  return { figure, pages, specs: ['cards', 'markdown'] };
}

/** A pattern for Playwright's `--grep` that selects the quick and the affected tests. Undefined if any could be affected. */
export function matchBrowserTests(files: readonly string[]): string | undefined {
  const reaches = files.map(findReach);
  if (reaches.includes(undefined)) return undefined;
  const pages = reaches.flatMap((reach) => reach!.pages ?? []);
  const figures = reaches.flatMap((reach) => reach!.figure ?? []);
  const mentions = [
    ...pages.map((page) => new RegExp(`['\`}]${page}['\`?#$]`)),
    ...figures.map((figure) => new RegExp(`['"#/]${figure}['" /]|^ *${figure}:`, 'm')),
  ];
  const visitors = globSync('*.spec.ts', { cwd: 'e2e' })
    .filter((file) => mentions.some((mention) => mention.test(readFileSync(`e2e/${file}`, 'utf8'))))
    .map((file) => file.replace('.spec.ts', ''))
    .filter((spec) => !SWEEPS.has(spec));
  const patterns = [
    '@quick',
    ...[...visitors, ...reaches.flatMap((reach) => reach!.specs ?? [])].map((spec) => ` ${spec}\\.spec\\.ts`),
    ...[...pages, ...figures].map((name) => ` ${name}[ :]`),
    ...(pages.length > 0 ? [String.raw` figures\.spec\.ts without JavaScript`] : []),
  ];
  return [...new Set(patterns)].join('|');
}
