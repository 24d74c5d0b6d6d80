/** A link that is drawn as a card. */
import { withBase } from '#lib/base-path.ts';
import type { Route } from '#progress/route.ts';

export interface Card {
  /** Without the site's base path. */
  readonly href: string;
  /** The small line above the title. */
  readonly label: string;
  readonly title: string;
}

/** What the browser needs to know about a page to link to it. */
export interface PageLink {
  readonly url: string;
  readonly title: string;
  readonly minutes?: number | undefined;
}

export const toPageLink = ({ url, title, minutes }: PageLink): PageLink => ({ url, title, minutes });

/** @param route a route for the link to select, which also carries the choice when the browser cannot store it */
export function cardFor({ url, title, minutes }: PageLink, label: string, route?: Route): Card {
  return { href: route ? `${url}?route=${route}` : url, label: minutes ? `${label} · ${minutes} min` : label, title };
}

/** Updates a LinkCard, or hides it. */
export function showCard(link: HTMLAnchorElement, card: Card | undefined): void {
  link.hidden = !card;
  if (!card) return;
  link.setAttribute('href', withBase(card.href));
  link.firstElementChild!.textContent = card.label;
  link.lastElementChild!.textContent = card.title;
}
