/** Keeps a lesson's ending in step with the reader's progress and route. */
import { followRouteLink } from '#progress/place.ts';
import { isRead, markRead } from '#progress/progress.ts';
import { getProgress, isUnsaved } from '#progress/progress-store.ts';
import { watchReader } from '#progress/reader.ts';
import { getRoute } from '#progress/route.ts';
import { hrefOf, showCard } from './card.ts';
import { planEnding, type EndingData, type Plan } from './plan.ts';
import { describeStatus, type Status } from './status.ts';
import { trackAnswers, trackArrival, trackWorkshop } from './track-reading.ts';

/** A narrow touch screen, held either way up. */
const PHONE = '(pointer: coarse) and ((width < 40rem) or (height < 30rem))';

export function startEnding(ending: HTMLElement): void {
  const data = JSON.parse(ending.dataset['ending']!) as EndingData;
  const { path, tasks, routes } = data;
  const isFirstReading = !isRead(getProgress(), path);
  const isPhone = matchMedia(PHONE).matches;
  let isApproaching = false;

  function show(): void {
    const [progress, route] = [getProgress(), getRoute()];
    // The cards are laid out for a finished lesson before they come into view, so nothing moves when the reader arrives.
    const { note, cards } = planEnding(data, isApproaching ? markRead(progress, path) : progress, route, {
      isFirstReading,
      isPhone,
    });
    showStatus(ending, describeStatus(data, progress, route));
    // If progress cannot be saved, lessons that were read would be reported as skipped.
    showNote(ending.querySelector('.ending-note')!, isUnsaved() ? undefined : note);
    for (const [name, card] of Object.entries(cards)) showCard(ending.querySelector(`[data-card="${name}"]`)!, card);
  }

  followRouteLink(routes, path);
  trackAnswers(path, routes);
  watchReader(show);
  if (tasks.length > 0) return trackWorkshop(path, routes);
  trackArrival(path, routes, ending, (isBelow) => {
    isApproaching = isBelow;
    show();
  });
}

function showStatus(ending: HTMLElement, { heading, mark, tally, segments, caption }: Status): void {
  const line = ending.querySelector('.ending-status')!;
  line.setAttribute('data-mark', mark ?? '');
  line.querySelector('b')!.textContent = heading;
  line.querySelector('small')!.textContent = tally;
  ending.querySelector('.ending-caption')!.textContent = caption;
  ending.querySelector('.ending-bar')!.replaceChildren(
    ...segments.map((segmentMark) => {
      const segment = document.createElement('i');
      segment.setAttribute('data-mark', segmentMark ?? '');
      return segment;
    }),
  );
}

function showNote(paragraph: HTMLElement, note: Plan['note']): void {
  const { text = '', link } = note ?? {};
  // Replacing an unchanged link would take the focus away from it.
  if (link) paragraph.querySelector('a')?.setAttribute('href', hrefOf(link));
  if (paragraph.textContent === (link ? `${text}${link.title}.` : text)) return;
  paragraph.textContent = text;
  if (!link) return;
  const anchor = Object.assign(document.createElement('a'), { href: hrefOf(link), textContent: link.title });
  paragraph.append(anchor, '.');
}
