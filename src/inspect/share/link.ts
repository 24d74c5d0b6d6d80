import { cleanLink } from '#replay/clean-link.ts';

/** A text as a link can hold it behind its `#`: compressed, then base64 with the URL's own letters. */
const VERSION = '2';

/** What a link holds. */
export interface Linked {
  readonly text: string;
  /** The moment that the text is judged at, in Unix ms; undefined in links of before. */
  readonly at: number | undefined;
}

/** In characters; programs that pass links on cut longer ones. */
const MAX_LINK = 8_000;

/** @returns undefined where the link would be too long */
export async function toFragment(text: string, at: number): Promise<string | undefined> {
  const bytes = await through(new Blob([text]), new CompressionStream('deflate-raw'));
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  const link = `${VERSION}.${at}.` + btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return link.length <= MAX_LINK ? link : undefined;
}

/** What a link's fragment holds; undefined where there is nothing, or it was cut on its way. */
export async function fromFragment(fragment: string): Promise<Linked | undefined> {
  const [, at, data] = /^(?:1|2\.(\d{1,16}))\.([\w-]+)[.,:*!]*$/.exec(cleanLink(fragment)) ?? [];
  if (data === undefined) return undefined;
  try {
    const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0));
    const text = new TextDecoder().decode(await through(new Blob([bytes]), new DecompressionStream('deflate-raw')));
    return { text, at: at === undefined ? undefined : Number(at) };
  } catch {
    return undefined;
  }
}

async function through(blob: Blob, stream: GenericTransformStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(blob.stream().pipeThrough(stream)).arrayBuffer());
}
