import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fromHtml } from 'hast-util-from-html';
import type { Nodes } from 'hast';
import type { Routes } from '#tests/released/releases.ts';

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

/** Lists each file of a built site by its path, with a page's anchors. */
export function listRoutes(dist: string): Routes {
  const files = globSync('**/*.*', { cwd: dist }).map((file) => file.replaceAll('\\', '/'));
  return new Map(
    files
      .filter((file) => !UNPUBLISHED.test(file))
      .map((file) => [
        `/${file.replace(/index\.html$/, '')}`,
        file.endsWith('index.html') ? [...new Set(listAnchors(fromHtml(readFileSync(join(dist, file), 'utf8'))))] : [],
      ]),
  );
}
