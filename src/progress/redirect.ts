import { percentDecode } from '#lib/link-envelope.ts';
import { moves, type MoveTable } from './move-table.ts';

/** A figure's state starts with its version, which tells it apart from tracking parameters. */
const FIGURE_STATE = /^\d[.~]/;

/**
 * Where an old link should go, or undefined if nothing it refers to has moved.
 * @param link path, query and hash, without the site's base path
 */
export function redirectFor(link: string, table: MoveTable = moves): string | undefined {
  const [, file = '', search = '', hash = ''] = /^([^?#]*)([^#]*)(.*)$/s.exec(link)!;
  const path = file.replace(/\/index\.html$/, '/');
  // Ignores punctuation and tracking parameters that were appended to the link.
  const name = /^#([\w-]+)/.exec(percentDecode(hash))?.[1] ?? '';
  const anchor = table.resolve('heading', { path, name });
  const params = [...new URLSearchParams(search)].map(([key, value]) => ({
    key,
    value,
    figure: FIGURE_STATE.test(percentDecode(value)) ? table.resolve('figure', { path, name: key }) : undefined,
  }));

  // The parts of one link may now be on different pages. A figure's state matters more than a scroll position.
  const states = params.filter(({ figure }) => figure);
  const target = (states.find(({ key }) => key === name) ?? states[0])?.figure ?? anchor;
  const targetName = anchor.path === target.path ? anchor.name : target.name;
  const isSameQuery =
    target.path === path && states.every(({ key, figure }) => figure?.path !== path || figure.name === key);
  if (isSameQuery && targetName === name) return undefined;

  // State left behind is dropped, because the target page may have another figure with the same id.
  const query = params
    .filter(({ figure }) => !figure || figure.path === target.path)
    .map(({ key, value, figure }) => `${encodeURIComponent(figure?.name ?? key)}=${encodeURIComponent(value)}`)
    .join('&');
  return target.path + (isSameQuery ? search : query && `?${query}`) + (targetName === name ? hash : `#${targetName}`);
}
