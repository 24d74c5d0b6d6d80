import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromHtml } from 'hast-util-from-html';
import type { Nodes } from 'hast';

/** Bundles have a hash in their names, so nobody can link to them. */
const UNPUBLISHED = /^_astro\/|\.(?:br|gz)$/;

/** The ids that a reader can link to. Those that start with an underscore are generated. */
function listAnchors(node: Nodes, isInMain = false): string[] {
  if (!('children' in node)) return [];
  const { tagName = '', properties = {} } = node.type === 'element' ? node : {};
  const { id, popover } = properties;
  const own = isInMain && typeof id === 'string' && !id.startsWith('_') && popover === undefined ? [`#${id}`] : [];
  if (tagName === 'svg' || 'dataFigure' in properties) return own;
  return [...own, ...node.children.flatMap((child) => listAnchors(child, isInMain || tagName === 'main'))];
}

/** Lists each file of a built site as a line of `routes.txt`: its path, followed by a page's anchors. */
export function listRoutes(dist: string): string[] {
  return globSync('**/*.*', { cwd: dist })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !UNPUBLISHED.test(file))
    .map((file) => {
      const anchors = file.endsWith('index.html') ? listAnchors(fromHtml(readFileSync(join(dist, file), 'utf8'))) : [];
      return [`/${file.replace(/index\.html$/, '')}`, ...new Set(anchors)].join(' ');
    })
    .toSorted();
}
