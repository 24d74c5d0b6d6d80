/** Decides where Next leads from the review page. */
import { isRead, nextUnread } from '#progress/completion.ts';
import type { Progress } from '#progress/progress.ts';
import type { Route } from '#progress/route.ts';
import { cardFor, type Card, type PageLink } from './card.ts';

export interface Course {
  readonly lessons: readonly PageLink[];
  /** The paths of the core lessons. */
  readonly core: readonly string[];
}

/**
 * A module's round and the core path's round both come before the end of the course, so they lead to an unread lesson.
 * Undefined means that the reader goes on to the next practice page.
 */
export function planAfterReview(
  { lessons, core }: Course,
  progress: Progress,
  route: Route,
  isModuleRound: boolean,
): Card | undefined {
  const unread = lessons.filter(({ url }) => !isRead(progress, url));
  if (route === 'core') {
    const skipped = unread.find(({ url }) => core.includes(url));
    return skipped
      ? cardFor(skipped, 'Next', 'core')
      : unread[0] && cardFor(unread[0], 'Next in the full course', 'full');
  }
  const paths = lessons.map(({ url }) => url);
  const lesson = isModuleRound ? lessons[paths.indexOf(nextUnread(progress, paths) ?? '')] : undefined;
  return lesson && cardFor(lesson, 'Next');
}
