/** Decides what the end of a lesson acknowledges and offers. It runs at build time and in the browser. */
import { hasFinished, isRead, nextUnread } from '#progress/completion.ts';
import type { Progress } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import type { LessonGroup } from '../routes.ts';
import { cardFor, type Card, type PageLink } from './card.ts';

/** Where a lesson is on one route. */
export interface Place {
  readonly path: string;
  readonly route: Route;
  readonly group: LessonGroup;
  readonly next: PageLink;
}

export interface Plan {
  /** Replaces “Lesson complete” when something larger is complete too. */
  readonly milestone?: string;
  /** A sentence, which may end with a link. */
  readonly note?: { readonly text: string; readonly link?: Card };
  /** The cards, in the order shown. */
  readonly review?: Card;
  readonly next: Card;
  readonly later?: Card;
}

const GROUP_NAMES = {
  core: { milestone: 'Core path complete', where: 'on the core path', review: 'Review the core path' },
  module: { milestone: 'Module complete', where: 'in this module', review: 'Review this module' },
  introduction: { milestone: 'Introduction done', where: 'in the introduction', review: 'Review the introduction' },
} as const;

const BUILD: Card = { href: '/build/', label: 'After that', title: 'Build a queue' };

/**
 * @param lessons every lesson in the course, in reading order
 * @param isFirstReading whether the lesson was unread when it was opened, and so may be the one that completes its group
 */
export function planEnding(
  place: Place,
  lessons: readonly PageLink[],
  progress: Progress,
  isFirstReading: boolean,
): Plan {
  const { path, route, group } = place;
  const carried = route === 'core' ? route : undefined;
  const next = cardFor(place.next, 'Next', carried);
  const isLast = group.lessons.at(-1) === path;
  if (!isRead(progress, path) || !(isLast || isFirstReading)) return { next };

  const { milestone, where, review: reviewTitle } = GROUP_NAMES[group.kind];
  const unread = lessons.filter(({ url }) => !isRead(progress, url));
  if (!hasFinished(progress, group.lessons)) {
    const skipped = unread.filter(({ url }) => group.lessons.includes(url));
    return isLast ? { next, note: describeSkipped(skipped, where, carried) } : { next };
  }

  const note = { text: `You have read ${countAll(group.lessons.length)} ${where}.` };
  if (group.kind === 'core') {
    const later = unread[0] ? cardFor(unread[0], 'Continue with the full course', 'full') : BUILD;
    return { milestone, note, next: { href: group.review, label: 'Next', title: reviewTitle }, later };
  }

  const paths = lessons.map(({ url }) => url);
  const isCourseEnd = paths.at(-1) === path;
  if (unread.length === 0 && (isCourseEnd || isFirstReading)) {
    return {
      milestone: 'Course complete',
      note: { text: `You have read ${countAll(lessons.length)}.` },
      next: { href: '/review/', label: 'Next', title: 'Review the whole course' },
      later: BUILD,
    };
  }
  // The workshop is a module of one page, which reports its own tasks.
  if (group.lessons.length === 1) return { next };

  const review = { href: group.review, label: 'Check what you remember', title: reviewTitle };
  if (isCourseEnd) return { milestone, note: describeSkipped(unread, 'in the course', carried), review, next };
  // A reader who has left the core path for a module goes back to it.
  const fresh = route === 'full' && lessons[paths.indexOf(nextUnread({ ...progress, last: path }, paths) ?? '')];
  return { milestone, note, review, next: fresh ? cardFor(fresh, 'Next') : next };
}

const countAll = (count: number): string => (count === 2 ? 'both lessons' : `all ${count} lessons`);

function describeSkipped(skipped: readonly PageLink[], where: string, route?: Route): NonNullable<Plan['note']> {
  const text =
    skipped.length === 1
      ? `You have 1 lesson left ${where}: `
      : `You have ${skipped.length} lessons left ${where}, starting with `;
  return { text, link: cardFor(skipped[0]!, 'Unread', route) };
}
