/** A link that is drawn as a card. */
import { withBase } from '#lib/base-path.ts';
import type { Route } from '#progress/route.ts';
import { onRoute, type Stop } from '#progress/stops.ts';

export interface Card {
  /** Without the site's base path. */
  readonly href: string;
  /** Set on a route's own link. Only a script adds it to the URL, because the HTML cannot know the reader's route. */
  readonly route?: Route | undefined;
  /** The small line above the title. */
  readonly label: string;
  readonly title: string;
  /** The line below the title. */
  readonly teaser?: string | undefined;
}

export function cardFor({ kind, url, title, minutes }: Stop, label: string, route?: Route): Card {
  return {
    href: url,
    route,
    label: minutes ? `${label} · ${minutes} min of ${kind === 'lesson' ? 'reading' : 'coding'}` : label,
    title,
  };
}

export const hrefOf = ({ href, route }: Card): string => withBase(route ? onRoute(href, route) : href);

/** Updates a LinkCard, or hides it. */
export function showCard(link: HTMLAnchorElement, card: Card | undefined): void {
  link.hidden = !card;
  if (!card) return;
  link.setAttribute('href', hrefOf(card));
  link.querySelector('small')!.textContent = card.label;
  link.querySelector('b')!.textContent = card.title;
  link.querySelector('span')!.textContent = card.teaser ?? '';
}
