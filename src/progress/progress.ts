/** The reader's progress as an immutable value. */

export const PROGRESS_VERSION = 2;

/** Goes up with each release that adds stops to a route. */
export const EDITION = 3;

export interface PageProgress {
  /** Whether the reader reached the end of the page. */
  readonly read: boolean;
  /** Names of the questions answered correctly. */
  readonly right: readonly string[];
  /** Challenges reached, as `SCENARIO/GOAL`. */
  readonly goals: readonly string[];
}

export interface Progress {
  readonly version: typeof PROGRESS_VERSION;
  /** The edition in which the reader began. */
  readonly edition: number;
  /** The reader's place on their route: the URL of a lesson, a step or an incident. */
  readonly last: string | null;
  /** Keyed by path, without the site's base path. */
  readonly pages: Readonly<Record<string, PageProgress>>;
}

export type PageEntry = readonly [path: string, page: Partial<PageProgress>];

export const EMPTY_PROGRESS: Progress = { version: PROGRESS_VERSION, edition: EDITION, last: null, pages: {} };
const EMPTY_PAGE: PageProgress = { read: false, right: [], goals: [] };

export const pageProgress = ({ pages }: Progress, path: string): PageProgress => pages[path] ?? EMPTY_PAGE;

export const isRead = (progress: Progress, path: string): boolean => pageProgress(progress, path).read;

/** A place alone does not count. */
export const hasProgress = ({ pages }: Progress): boolean => Object.keys(pages).length > 0;

export const markPlace = (progress: Progress, url: string): Progress => ({ ...progress, last: url });

export const markRead = (progress: Progress, path: string): Progress => addEntries(progress, [[path, { read: true }]]);

export const markAnswered = (progress: Progress, path: string, question: string): Progress =>
  addEntries(progress, [[path, { right: [question] }]]);

export const markReached = (progress: Progress, path: string, goal: string): Progress =>
  addEntries(progress, [[path, { goals: [goal] }]]);

/** The union of both. The place comes from `first` if it has one. */
export function mergeProgress(first: Progress, second: Progress): Progress {
  const edition = Math.min(first.edition, second.edition);
  return { ...addEntries(first, Object.entries(second.pages)), edition, last: first.last ?? second.last };
}

/** Adds entries in linear time. A path may appear more than once. */
export function addEntries(progress: Progress, entries: readonly PageEntry[]): Progress {
  const byPath = new Map<string, Partial<PageProgress>[]>();
  for (const [path, page] of [...Object.entries(progress.pages), ...entries]) {
    if (!byPath.has(path)) byPath.set(path, []);
    byPath.get(path)!.push(page);
  }
  return { ...progress, pages: Object.fromEntries([...byPath].map(([path, parts]) => [path, mergePages(parts)])) };
}

function mergePages(parts: readonly Partial<PageProgress>[]): PageProgress {
  return {
    read: parts.some(({ read }) => read),
    right: [...new Set(parts.flatMap(({ right = [] }) => right))],
    goals: [...new Set(parts.flatMap(({ goals = [] }) => goals))],
  };
}
