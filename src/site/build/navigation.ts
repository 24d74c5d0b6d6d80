import { resolve } from 'node:path';
import type { AstroIntegration } from 'astro';
import { AstroError } from 'astro/errors';
import { readCourse } from './read-course.ts';

/** Validates the content before a build, and keeps the dev server's navigation up to date. */
export function navigation(): AstroIntegration {
  return {
    name: 'navigation',
    hooks: {
      'astro:config:setup': () => {
        try {
          readCourse();
        } catch (error) {
          throw new AstroError((error as Error).message);
        }
      },
      'astro:server:setup': ({ server: { watcher, config } }) => {
        // course-map.ts reads the pages instead of importing them, so Vite cannot see the dependency.
        watcher.on('all', (_event, file) => {
          if (file.endsWith('.mdx')) watcher.emit('change', resolve(config.root, 'src/site/course-map.ts'));
        });
      },
    },
  };
}
