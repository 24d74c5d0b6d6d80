/** Keeps a lesson's ending in step with the reader's progress and route. */
import { withBase } from '#lib/base-path.ts';
import { isRead } from '#progress/completion.ts';
import { markRead } from '#progress/progress.ts';
import { getProgress, isUnsaved, watchProgress } from '#progress/progress-store.ts';
import { getRoute, watchRoute } from '#progress/route.ts';
import { showCard } from './card.ts';
import type { EndingData } from './ending-data.ts';
import { planEnding, type Plan } from './plan.ts';
import { describeStatus, type Status } from './status.ts';
import { trackArrival, trackVisit } from './track-reading.ts';

export function startEnding(ending: HTMLElement): void {
  const { work, routes, lessons } = JSON.parse(ending.dataset['ending']!) as EndingData;
  const { path } = work;
  const isFirstReading = !isRead(getProgress(), path);
  let isApproaching = false;

  function show(): void {
    const place = routes[getRoute()];
    const progress = getProgress();
    // The cards are laid out for a finished lesson before they come into view, so nothing moves when the reader arrives.
    const plan = planEnding(place, lessons, isApproaching ? markRead(progress, path) : progress, isFirstReading);
    showStatus(ending, describeStatus(work, place.group.lessons, progress, plan.milestone), place.caption);
    // If progress cannot be saved, lessons that were read would be reported as skipped.
    showNote(ending.querySelector('.ending-note')!, isUnsaved() ? undefined : plan.note);
    const cards = { review: plan.review, next: plan.next, later: plan.later, prev: place.prev };
    for (const [name, card] of Object.entries(cards)) showCard(ending.querySelector(`[data-card="${name}"]`)!, card);
  }

  trackVisit(path);
  watchProgress(show);
  watchRoute(show);
  // The workshop marks itself as read when its tasks are done.
  if (work.tasks.length > 0) return;
  trackArrival(path, ending, (isBelow) => {
    isApproaching = isBelow;
    show();
  });
}

function showStatus(ending: HTMLElement, { heading, isComplete, tally, segments }: Status, caption: string): void {
  const line = ending.querySelector('.ending-status')!;
  line.toggleAttribute('data-done', isComplete);
  line.querySelector('b')!.textContent = heading;
  line.querySelector('small')!.textContent = tally;
  ending.querySelector('.ending-caption')!.textContent = caption;
  ending.querySelector('.ending-bar')!.replaceChildren(
    ...segments.map((isDone) => {
      const segment = document.createElement('i');
      segment.toggleAttribute('data-done', isDone);
      return segment;
    }),
  );
}

function showNote(paragraph: HTMLElement, note: Plan['note']): void {
  const { text = '', link } = note ?? {};
  // Replacing an unchanged link would take the focus away from it.
  if (paragraph.textContent === (link ? `${text}${link.title}.` : text)) return;
  paragraph.textContent = text;
  if (!link) return;
  const anchor = Object.assign(document.createElement('a'), { href: withBase(link.href), textContent: link.title });
  paragraph.append(anchor, '.');
}
