/** What a reader has finished, and where they should go next. Lessons are given as paths, in reading order. */
import { pageProgress, type Progress } from './progress.ts';

export const isRead = (progress: Progress, lesson: string): boolean => pageProgress(progress, lesson).read;

/** Whether every lesson of a module or a route has been read. */
export const hasFinished = (progress: Progress, lessons: readonly string[]): boolean =>
  lessons.every((lesson) => isRead(progress, lesson));

/** The first unread lesson from the one opened last, wrapping round to any that were skipped. Undefined if all are read. */
export function nextUnread(progress: Progress, lessons: readonly string[]): string | undefined {
  const start = Math.max(0, lessons.indexOf(progress.last ?? ''));
  return [...lessons.slice(start), ...lessons.slice(0, start)].find((lesson) => !isRead(progress, lesson));
}
