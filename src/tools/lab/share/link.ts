import { deflateText, inflateText } from '#lib/deflate-text.ts';
import { MAX_LINK, unwrapLink, wrapLink } from '#lib/link-envelope.ts';
import { PLACEHOLDER } from '#lib/url-login.ts';
import { validateSpec, type RunSpec } from '#engine/runtime/index.ts';

const TOO_LONG = `links are limited to ${MAX_LINK.toLocaleString('en')} characters`;
const NUMBERED_PLACEHOLDER = new RegExp(String.raw`${PLACEHOLDER}-\d+`);

/**
 * Encodes the files as they are, so pass them through `prepareFiles` first. Rejects with a message for the reader if the
 * run is invalid or does not fit in a link.
 */
export async function encodeLink(spec: RunSpec): Promise<string> {
  const link = wrapLink([await deflateText(JSON.stringify(validateSpec(spec)))]);
  if (link.length > MAX_LINK) throw new Error(`This program is too long: ${TOO_LONG}. Download the files instead.`);
  return link;
}

/** Rejects with a message for the reader if the link is damaged, too long or from a newer version. */
export async function decodeLink(fragment: string): Promise<RunSpec> {
  const link = unwrapLink(fragment, { versions: [], trailingData: /^/ });
  if ('problem' in link) refuse(`${link.problem}.`);
  const data = link.fields.join('.');
  // This also bounds the inflated size, to about 6 MB.
  if (data.length > MAX_LINK) refuse(`${TOO_LONG}.`);
  const json: unknown = await inflateText(data)
    .then(JSON.parse)
    .catch(() => refuse('it is damaged.'));
  try {
    return validateSpec(json);
  } catch (error) {
    return refuse((error as Error).message);
  }
}

/** Tells the recipient where the code came from, and whether it holds placeholders, which can change the run. */
export function describeLink({ files }: RunSpec): string {
  const origin = 'This code came from a link. It will not start until you press Run.';
  const placeholder = files.map(({ source }) => NUMBERED_PLACEHOLDER.exec(source)?.[0]).find(Boolean);
  return placeholder
    ? `${origin} Some values were replaced with placeholders such as “${placeholder}”, so the run may differ from the sender’s.`
    : origin;
}

function refuse(reason: string): never {
  throw new Error(`This link could not be opened: ${reason}`);
}
