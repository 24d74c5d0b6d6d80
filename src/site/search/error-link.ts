/** A link that opens the field notes' filter on a known error. It holds the table's wording, never the reader's text. */

const PREFIX = '#error=';

export const linkToError = (wording: string): string => `/field-notes/${PREFIX}${encodeURIComponent(wording)}`;

/** The wording in an address's fragment, if the address is such a link. */
export const readErrorLink = (hash: string): string | undefined =>
  (hash.startsWith(PREFIX) && new URLSearchParams(hash.slice(1)).get('error')) || undefined;
