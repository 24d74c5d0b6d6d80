/** The home page's cards, derived from the course. Reads files, so it cannot run in a browser. */
import { BUILD_PATH } from '#progress/build-steps.ts';
import { ON_CALL_PATH } from '#progress/incidents.ts';
import { SCORE_PATH } from '#progress/score-levels.ts';
import type { Stop } from '#progress/stops.ts';
import { activitiesOn } from '../build/activities.ts';
import { coursePage, type CoursePage } from '../course-map.ts';
import { estimateTime, INCIDENT_STOPS, lessonStop, LEVEL_STOPS, STEP_STOPS } from '../stops.ts';
import { BLURBS } from './blurbs.ts';
import type { Track } from './track.ts';

/** A row of a card's expanded list. */
export interface Entry {
  readonly title: string;
  readonly url: string;
  /** Missing for a step or an incident. */
  readonly lesson?: CoursePage;
}

export interface Card {
  readonly track: Track;
  /** The secondary label: `R4.01 · 45 min`. */
  readonly label: string;
  readonly problem: string;
  readonly entries: readonly Entry[];
}

type Group = [first: CoursePage, ...rest: CoursePage[]];

export const slugOf = (url: string): string => url.replaceAll('/', '');

/** One card for each module with its dives, and one for each run of chapter pages, such as the introduction. */
export function moduleCards(lessons: readonly CoursePage[]): Card[] {
  const groups: Group[] = [];
  for (const page of lessons) {
    const group = groups.at(-1);
    if (group && (page.kind === 'dive' || (page.kind === 'chapter' && group[0].kind === 'chapter'))) group.push(page);
    else groups.push([page]);
  }
  return groups.map(moduleCard);
}

function moduleCard(pages: Group): Card {
  const [{ url, title, claim, kind }] = pages;
  const name = url === '/basics/' ? 'Introduction' : title;
  const activities = pages.map(activitiesOn);
  // A module that is a single page of tasks has a segment for each task.
  const tasks = pages.length === 1 ? activities[0]!.tasks : [];
  const stops =
    tasks.length > 0 ? tasks.map((goal): Stop => ({ kind: 'task', url, title, goal })) : pages.map(lessonStop);
  // The introduction's round is named after the chapter, which follows the primer.
  const round = `/review/?module=${slugOf(kind === 'module' ? url : pages.at(-1)!.url)}`;
  const review = activities.some(({ questions }) => questions.length > 0) ? round : undefined;
  const code = pages.find(({ displayCode }) => displayCode)?.displayCode;
  const total = pages.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
  return {
    track: { name, url, stops, review },
    label: [code, `${total} min`].filter(Boolean).join(' · '),
    problem: BLURBS[url] ?? claim,
    entries: pages.map((lesson) => ({ title: lesson.title, url: lesson.url, lesson })),
  };
}

function practiceCard(url: string, stops: readonly Stop[]): Card {
  const { title, claim } = coursePage(url)!;
  // The card already names the page.
  const entries = stops.map((stop) => ({ url: stop.url, title: stop.title.replace(/^.*?: /, '') }));
  return {
    track: { name: title, url, stops },
    label: `${estimateTime(stops).coding} of coding`,
    problem: claim,
    entries,
  };
}

export const PRACTICE_CARDS: readonly Card[] = [
  { ...practiceCard(SCORE_PATH, LEVEL_STOPS), label: '7 min for levels 1 to 4' },
  practiceCard(BUILD_PATH, STEP_STOPS),
  practiceCard(ON_CALL_PATH, INCIDENT_STOPS),
];
