/** What the header's Practice and Tools menus list. */
import { withoutBase } from '#lib/base-path.ts';
import { COURSE } from '../course-map.ts';
import { FINISH_PATH, WORKSHOP_PATH } from '../routes.ts';
import { TOUR_PATH } from '../tour-path.ts';

export interface MenuEntry {
  readonly url: string;
  readonly purpose: string | undefined;
}

const PURPOSES: Readonly<Record<string, string>> = {
  '/review/': 'Check what you remember',
  '/score/': 'Order jobs with one formula',
  '/build/': 'Write your own in six steps',
  '/on-call/': 'Diagnose and fix incidents',
  [WORKSHOP_PATH]: 'Run an email queue by hand',
  [FINISH_PATH]: 'See your results and your queue',
  '/teach/': 'Take your team through it',
  '/lab/': 'Run BullMQ code',
  '/playground/': 'Run Redis commands',
  '/inspect/': 'Find out why your queue is stuck',
  '/field-notes/': 'Look up a symptom',
};

const toEntry = (url: string): MenuEntry => ({ url, purpose: PURPOSES[url] });

export const PRACTICE: readonly MenuEntry[] = [
  '/review/',
  '/score/',
  '/build/',
  '/on-call/',
  WORKSHOP_PATH,
  FINISH_PATH,
  '/teach/',
].map(toEntry);

/** Every page that is in no other menu, so a new one is never left out. Interactive tools come before reference pages. */
export const TOOLS: readonly MenuEntry[] = COURSE.filter(
  ({ kind, url }) => kind === 'page' && url !== TOUR_PATH && !PRACTICE.some((entry) => entry.url === url),
)
  .toSorted((a, b) => Number(a.file.endsWith('.mdx')) - Number(b.file.endsWith('.mdx')))
  .map(({ url }) => toEntry(url));

export const isCurrent = (path: string, { pathname }: URL): boolean => path === withoutBase(pathname);
