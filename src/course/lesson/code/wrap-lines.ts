import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code';
import { h } from '@astrojs/starlight/expressive-code/hast';
import { findUnbreakable } from './unbreakable.ts';

/** An Expressive Code plugin that marks where lines must not wrap. A block with line numbers sets `gutter=N`. */
export const wrapLines: ExpressiveCodePlugin = {
  name: 'wrap-lines',
  hooks: {
    postprocessAnnotations({ codeBlock }) {
      for (const line of codeBlock.getLines()) {
        for (const [start, end] of findUnbreakable(line.text, codeBlock.metaOptions.getInteger('gutter'))) {
          line.addAnnotation({
            name: 'unbreakable',
            inlineRange: { columnStart: start, columnEnd: end },
            renderPhase: 'latest',
            render: ({ nodesToTransform }) =>
              nodesToTransform.map((node) =>
                h(null, h('span.unbreakable', node), line.text.charAt(end).trim() ? h('wbr') : null),
              ),
          });
        }
      }
    },
  },
};
