/** Decides what the end of a lesson acknowledges and offers. It runs at build time and in the browser. */
import { EMPTY_PROGRESS, type Progress } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import { hasFinished, isDone, nextStop, stopsLeft, type Routes, type Stop } from '#progress/stops.ts';
import type { LessonGroup } from '../routes.ts';
import { cardFor, type Card } from './card.ts';

export interface EndingData {
  readonly path: string;
  /** The workshop's main tasks, as they are stored. A lesson has none. */
  readonly tasks: readonly string[];
  /** The step of Build a queue that practises this lesson. */
  readonly step: Stop | undefined;
  /** The caption is the line under the bar. */
  readonly groups: Readonly<Record<Route, LessonGroup & { readonly caption: string }>>;
  readonly routes: Routes;
  /** What each lesson is about, by its path. */
  readonly teasers: Readonly<Record<string, string | undefined>>;
}

export interface Plan {
  /** A sentence, which may end with a link. */
  readonly note: { readonly text: string; readonly link?: Card } | undefined;
  readonly cards: Readonly<Record<'review' | 'next' | 'skip' | 'build' | 'prev', Card | undefined>>;
}

const GROUP_NAMES = {
  core: { where: 'on the core path', review: 'Review the core path' },
  module: { where: 'in this module', review: 'Review this module' },
  introduction: { where: 'in the introduction', review: 'Review the introduction' },
} as const;

const HOME: Stop = { kind: 'page', url: '/', title: 'Home' };

interface Visit {
  /** Whether the lesson was unread when it was opened. */
  readonly isFirstReading: boolean;
  /** On a phone, the next lesson is offered before a step that needs an editor. */
  readonly isPhone?: boolean;
}

export function planEnding(
  data: EndingData,
  progress: Progress,
  chosen: Route,
  { isFirstReading, isPhone }: Visit,
): Plan {
  const { path, step, groups, routes } = data;
  const group = groups[chosen];
  // A detour leads back to the core path until that is finished.
  const route = group.kind === 'core' || !hasFinished(progress, routes.core) ? chosen : 'full';
  const stops = routes[route];
  const index = stops.findIndex(({ url }) => url === path);
  // Someone who is rereading goes through the stops in order.
  const seen = isFirstReading || index === -1 ? progress : EMPTY_PROGRESS;
  const next = nextStop(seen, stops, path)!;
  const withoutSteps = stops.filter(({ kind }) => kind !== 'step');
  const afterSteps = next.kind === 'step' ? nextStop(seen, withoutSteps, path) : undefined;
  const putsOffStep = isPhone && afterSteps?.kind === 'lesson';
  const main = putsOffStep ? afterSteps : next;
  const prev = index === -1 ? findPrevious(routes.full, path) : findPrevious(stops, path);

  const lessons = routes.full.filter(({ url }) => group.lessons.includes(url));
  const unread = stopsLeft(progress, lessons);
  const isLast = group.lessons.at(-1) === path;
  // The workshop is a module of one page, which reports its own tasks.
  const sumsUp = lessons.length > 1 && (isLast || (isFirstReading && unread.length === 0));
  const { where, review } = GROUP_NAMES[group.kind];
  return {
    note: sumsUp && !unread.some(({ url }) => url === path) ? describeGroup(unread, where, route) : undefined,
    cards: {
      review: sumsUp && unread.length === 0 ? { href: group.review, label: 'Optional', title: review } : undefined,
      next: { ...cardFor(main, 'Next', route), teaser: data.teasers[main.url] },
      skip: putsOffStep
        ? cardFor(next, 'Or try it yourself', route)
        : afterSteps && cardFor(afterSteps, 'Or skip ahead', route),
      build:
        step && group.kind !== 'core'
          ? cardFor(step, isDone(progress, step) ? '✓ Passed' : 'Try it yourself')
          : undefined,
      prev: cardFor(
        { ...prev, minutes: undefined },
        'Previous',
        stops.includes(prev) && index !== -1 ? route : undefined,
      ),
    },
  };
}

const findPrevious = (stops: readonly Stop[], path: string): Stop =>
  stops[stops.findIndex(({ url }) => url === path) - 1] ?? HOME;

function describeGroup(unread: readonly Stop[], where: string, route: Route): NonNullable<Plan['note']> {
  if (!unread[0]) return { text: `You have read every lesson ${where}.` };
  const text =
    unread.length === 1
      ? `You have 1 lesson left ${where}: `
      : `You have ${unread.length} lessons left ${where}, starting with `;
  return { text, link: cardFor(unread[0], 'Unread', route) };
}
