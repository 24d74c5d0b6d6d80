import { deflateText, inflateText } from '#lib/deflate-text.ts';
import { MAX_LINK, unwrapLink, wrapLink } from '#lib/link-envelope.ts';
import { checkSize, LIMITS } from '../parse/limits.ts';

const LEGACY = { versions: ['1', '2'], trailingData: /^-*/ };

/** The contents of an inspector link. */
export interface Linked {
  readonly text: string;
  /** When the text was inspected, in Unix ms; undefined in version 1. */
  readonly at: number | undefined;
}

/** Encodes text and a time in Unix ms, or returns undefined if the link would exceed {@link MAX_LINK}. */
export async function toFragment(text: string, at: number): Promise<string | undefined> {
  if (checkSize(text)) return undefined;
  const link = wrapLink([String(at), await deflateText(text)]);
  return link.length <= MAX_LINK ? link : undefined;
}

/** Decodes a fragment, or returns undefined if it is truncated, is invalid or expands beyond the input limit. */
export async function fromFragment(fragment: string): Promise<Linked | undefined> {
  const link = unwrapLink(fragment, LEGACY);
  if ('problem' in link) return undefined;
  const format = link.version === '1' ? /^(?<data>[\w-]+)$/ : /^(?<at>\d{1,16})\.(?<data>[\w-]+)$/;
  const { at, data } = format.exec(link.fields.join('.'))?.groups ?? {};
  if (data === undefined) return undefined;
  try {
    return { text: await inflateText(data, LIMITS.characters), at: at === undefined ? undefined : Number(at) };
  } catch {
    return undefined;
  }
}
