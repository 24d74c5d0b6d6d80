import { createHash } from 'node:crypto';
import type { ElementContent } from 'hast';
import { fromHtml } from 'hast-util-from-html';
import { select } from '#site/build/select.ts';

/** The drawing on a card: the hero figure, or the playground's keys. */
export const DRAWING = ':is(.hero, .wide) [data-stage], .playground-keys';

/** Properties that affect how a drawing looks. */
const VISUAL_PROPERTIES = ['style', 'width', 'height', 'd', 'points', 'dataHead', 'dataDue', 'dataClaimed', 'dataTier'];

/** Hashes the parts of a built page that appear on its card: title, claim and drawing. */
export function fingerprint(html: string): string {
  const page = fromHtml(html);
  const parts = ['h1', '.title > .claim', DRAWING].map((selector) => appearanceOf(select(selector, page)));
  return createHash('sha256').update(JSON.stringify(parts)).digest('base64url').slice(0, 16);
}

function appearanceOf(node: ElementContent | undefined): unknown {
  if (node?.type === 'text') return node.value;
  if (node?.type !== 'element') return null;
  return [...VISUAL_PROPERTIES.map((name) => node.properties[name]), ...node.children.map(appearanceOf)];
}
