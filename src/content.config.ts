import { docsSchema, i18nSchema } from '@astrojs/starlight/schema';
import { defineCollection } from 'astro:content';
import { glob } from 'astro/loaders';
import { PAGE_PATTERN } from '#site/build/course-files.ts';
import { courseFields } from '#site/build/frontmatter.ts';

export const collections = {
  docs: defineCollection({
    loader: glob({ base: './content', pattern: PAGE_PATTERN }),
    schema: docsSchema({ extend: courseFields }),
  }),
  // Starlight warns on every build if this collection is missing.
  i18n: defineCollection({ loader: () => [{ id: 'en' }], schema: i18nSchema() }),
};
