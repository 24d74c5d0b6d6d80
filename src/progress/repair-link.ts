import { LINK_VERSION, percentDecode } from '#lib/link-envelope.ts';

/**
 * Repairs the URL around a link's state, so that the state reaches its figure and the page scrolls there.
 * Returns an intact link unchanged. Damage to the state itself is left to `unwrapLink`.
 * @param link path, query and hash, without the site's base path
 * @param figureIds the figures on the current page
 */
export function repairLink(link: string, figureIds: readonly string[]): string {
  const [, path = '', search = '', hash = ''] = /^([^?#]*)([^#]*)(.*)$/s.exec(restoreSeparators(link))!;
  const query = hash === '' ? markTruncatedQuery(search, figureIds) : search;
  // An anchor in an iframe would scroll the host page.
  const anchor = path.startsWith('/embed/') ? hash : repairAnchor(hash, query, figureIds);
  return path.replace(/\/(?:[^\w/%]|%[\da-f]{2})+$/i, '/') + query + anchor;
}

function restoreSeparators(link: string): string {
  return link
    // An encoded `?` or `#` ends up in the path, and an encoded `=` in the first parameter's name.
    .replace(
      /^([^?#%]*)((?:%(?:25)*(?:3f|23)|\?[\w-]+%(?:25)*3d).*)$/is,
      (_, path: string, rest: string) => path + percentDecode(rest),
    )
    // A parameter appended with `&` to a URL that had no query.
    .replace(/^([^?#&]*\/)&/, '$1?')
    // A parameter inserted before the state with the wrong separator.
    .replace(/^([^?#]*\?[^#]*?)(?:\?|&amp;)(?=[\w-]+=\d\.)/, '$1&');
}

/** Turns `?clo` or `?clock=` into `?clock=3.`, which the figure reports as cut short. */
function markTruncatedQuery(search: string, figureIds: readonly string[]): string {
  const name = /^\?([\w-]+)[^\w-]*$/.exec(search)?.[1];
  if (name === undefined) return search;
  const id = figureIds.includes(name) ? name : figureIds.find((candidate) => candidate.startsWith(name));
  return id === undefined ? search : `?${id}=${LINK_VERSION}.`;
}

function repairAnchor(hash: string, search: string, figureIds: readonly string[]): string {
  const name = /^#([\w-]*)/.exec(percentDecode(hash))?.[1] ?? '';
  if (figureIds.includes(name)) return `#${name}`;
  if (name !== '') return hash;
  // A truncated link has lost its anchor, which would leave the figure's message off screen.
  const params = new URLSearchParams(search);
  const id = figureIds.find((candidate) => params.get(candidate)?.startsWith(LINK_VERSION));
  return id === undefined ? hash : `#${id}`;
}
