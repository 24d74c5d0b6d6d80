/** The envelope shared by figure, playground, inspector and lab links: `3.FIELD.FIELD._end`. See docs/using/links.md. */
export const LINK_VERSION = '3';

/** No field can start with this: `_en` is neither a byte escape nor the start of base64url-encoded deflate data. */
const END_MARKER = '._end';

/** Maximum length of playground, inspector and lab link text, in characters. */
export const MAX_LINK = 8_000;

interface Unwrapped {
  readonly version: string;
  readonly fields: readonly string[];
}

interface LegacyFormat {
  /** Earlier versions that are still accepted. They have no end marker. */
  readonly versions: readonly string[];
  /** Matches the part of any trailing punctuation that could be data in those versions. */
  readonly trailingData: RegExp;
}

/** @param fields must not contain `.`, `%`, `?`, `&` or `#` */
export function wrapLink(fields: readonly string[]): string {
  return [LINK_VERSION, ...fields].join('.') + END_MARKER;
}

/** Splits link text into fields, ignoring percent-encoding and appended parameters or punctuation. Never throws. */
export function unwrapLink(link: string, legacy: LegacyFormat): Unwrapped | { readonly problem: string } {
  const text = percentDecode(link).split(/[?&#]/, 1)[0]!;
  const version = /^[a-z\d]*/i.exec(text)![0];
  if (version === LINK_VERSION) {
    const end = text.indexOf(END_MARKER);
    if (end === -1) return { problem: 'it was cut short, so ask for the complete link' };
    return { version, fields: text.slice(0, end).split('.').slice(1) };
  }
  const body = /^.*\w/s.exec(text)?.[0] ?? '';
  if (!legacy.versions.includes(body.split('.', 1)[0]!)) return { problem: 'it does not start with a known version' };
  const tail = legacy.trailingData.exec(text.slice(body.length))?.[0] ?? '';
  return { version, fields: (body + tail).split('.').slice(1) };
}

/** Whether a fragment is link text, complete or not, rather than a heading's id. */
export function isLinkText(fragment: string): boolean {
  return /^\d+(?![\w-])/.test(percentDecode(fragment));
}

/** Undoes any number of rounds of percent-encoding, byte by byte. Leaves malformed escapes alone. */
export function percentDecode(text: string): string {
  return text.replace(/%(?:25)*([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}
