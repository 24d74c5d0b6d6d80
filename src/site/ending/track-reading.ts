/** Records what the reader does in a lesson: answering its questions and reaching its end. */
import type { PredictDetail } from '#course/lesson/quiz/Prediction.tsx';
import { addMisses } from '#progress/misses.ts';
import { isRead, markAnswered, markPlace, markRead, type Progress } from '#progress/progress.ts';
import { getProgress, updateProgress, watchProgress } from '#progress/progress-store.ts';
import { getRoute } from '#progress/route.ts';
import { movePlace, type Routes } from '#progress/stops.ts';

const OPENING = 'main :is(.hero, .title)';

/** If the reader has no place yet, a right answer in an unfinished lesson of their route also sets it. */
export function trackAnswers(path: string, routes: Routes): void {
  const begin = (progress: Progress): Progress =>
    progress.last === null ? movePlace(progress, routes[getRoute()], path) : progress;
  document.addEventListener('predict', (event) => {
    const { question, right } = (event as CustomEvent<PredictDetail>).detail;
    if (right) updateProgress((progress) => markAnswered(begin(progress), path, question));
    // Only the review removes a miss, because a lesson reveals the answer before the second attempt.
    else addMisses([question]);
  });
}

/** The workshop marks itself as read when its tasks are done, which moves the reader's place as a lesson's end does. */
export function trackWorkshop(path: string, routes: Routes): void {
  let wasRead = isRead(getProgress(), path);
  watchProgress(() => {
    if (wasRead || !isRead(getProgress(), path)) return;
    wasRead = true;
    if (routes[getRoute()].some(({ url }) => url === path)) updateProgress((progress) => markPlace(progress, path));
  });
}

/** Whether the URL skips to a section. In the lesson that is the reader's place, only one at the very end counts. */
function isGlance(path: string, ending: HTMLElement): boolean {
  const target = document.getElementById(location.hash.slice(1));
  // The skip link and the main figure's links lead to the opening.
  if (!target || target.closest(OPENING)) return false;
  const distance = ending.getBoundingClientRect().top - target.getBoundingClientRect().top;
  return getProgress().last !== path || distance < innerHeight;
}

/**
 * Finishes the lesson when the reader comes down to its ending, or follows Next. Someone who skipped to a section has
 * to go back to the opening first.
 * @param onApproach called with true while the ending is below the window, and reaching it would finish the lesson
 */
export function trackArrival(
  path: string,
  routes: Routes,
  ending: HTMLElement,
  onApproach: (isApproaching: boolean) => void,
): void {
  const finish = (): void =>
    updateProgress((progress) => markRead(movePlace(progress, routes[getRoute()], path), path));
  let isReading = !isGlance(path, ending);
  // On a slow connection, the reader may get to the end before this script does.
  let wasBelow = ending.getBoundingClientRect().top + scrollY > innerHeight;

  new IntersectionObserver((entries) => {
    for (const { isIntersecting, boundingClientRect } of entries) {
      if (isReading && wasBelow && isIntersecting) finish();
      wasBelow = !isIntersecting && boundingClientRect.top > 0;
    }
    onApproach(isReading && wasBelow);
  }).observe(ending);

  // The opening is also in view before the browser scrolls to a section, so only a return to it counts.
  let wasAway = false;
  new IntersectionObserver((entries) => {
    for (const { isIntersecting } of entries) {
      isReading ||= wasAway && isIntersecting;
      wasAway = !isIntersecting;
    }
    onApproach(isReading && wasBelow);
  }).observe(document.querySelector(OPENING)!);
  addEventListener('hashchange', () => {
    isReading &&= !isGlance(path, ending);
    onApproach(isReading && wasBelow);
  });

  // Finishing can change where Next leads, so it waits until the link has been followed.
  ending.querySelector('[rel="next"]')!.addEventListener('click', () => {
    setTimeout(finish);
    addEventListener('pagehide', finish, { once: true });
  });
}
