/** Links to a tab with its text, as in `#3.level-2.priority_2a10._end`. */
import { toBytes, toText } from '#engine/redis/index.ts';
import { escapeBytes, unescapeBytes } from '#engine/replay/index.ts';
import { withBase } from '#lib/base-path.ts';
import { isLinkText, MAX_LINK, percentDecode, unwrapLink, wrapLink } from '#lib/link-envelope.ts';
import { SCORE_PATH } from '#progress/score-levels.ts';
import { MAX_FORMULA_LENGTH } from './formula/parse.ts';
import { LEVELS } from './levels/levels.ts';

export const OWN_TAB = 'your-own';

export interface Destination {
  readonly tab?: string;
  /** The text that a link carries. */
  readonly linked?: string;
  /** Why a link was refused. */
  readonly problem?: string;
}

const isTab = (id: string): boolean => id === OWN_TAB || LEVELS.some((level) => level.id === id);

export const encodeLink = (tab: string, text: string): string =>
  wrapLink([tab, escapeBytes(toBytes(text), /[^A-Za-z\d]/g)]);

export const linkTo = (tab: string, text: string): string =>
  `${location.origin}${withBase(SCORE_PATH)}#${encodeLink(tab, text)}`;

/** Reads a URL's fragment, without the `#`. Returns undefined for an anchor that is neither a tab nor a link. */
export function readFragment(fragment: string): Destination | undefined {
  if (fragment === '') return {};
  // Ignores the punctuation or tracking parameters that a link picks up in a message.
  const anchor = /^[a-z\d-]*[a-z\d]/.exec(percentDecode(fragment))?.[0] ?? '';
  if (isTab(anchor)) return { tab: anchor };
  if (fragment.length > MAX_LINK) return { problem: 'it is too long' };
  if (!isLinkText(fragment)) return undefined;
  const link = unwrapLink(fragment, { versions: [], trailingData: /^/ });
  if ('problem' in link) return link;
  const [tab = '', text = ''] = link.fields;
  if (!isTab(tab) || link.fields.length !== 2) return { problem: 'it doesn’t name a level and a formula' };
  const linked = toText(unescapeBytes(text));
  // The last tab's text has settings too, so that tab checks it.
  if (tab !== OWN_TAB && linked.length > MAX_FORMULA_LENGTH)
    return { tab, problem: `its formula has more than ${MAX_FORMULA_LENGTH} characters` };
  return { tab, linked };
}
