import { writeFile } from 'node:fs/promises';
import sitemap from '@astrojs/sitemap';
import type { AstroIntegration } from 'astro';
import { readCourse } from './read-course.ts';
import type { Deployment } from './deployment.ts';

/** What search engines are told: the pages of the course, and where the list of them is. Nothing where no host is known. */
export function sitemapIntegrations({ site, base }: Deployment): AstroIntegration[] {
  // Starlight adds a list of its own unless there is one by this name, and without a host that one warns.
  if (site === undefined) return [{ name: '@astrojs/sitemap', hooks: {} }];
  const home = site + base;
  const urls = new Set(readCourse().map(({ url }) => home + url.slice(1)));
  return [
    sitemap({ filter: (url) => urls.has(url) }),
    {
      name: 'robots',
      hooks: {
        'astro:build:done': ({ dir }) =>
          writeFile(new URL('robots.txt', dir), `User-agent: *\nAllow: /\n\nSitemap: ${home}sitemap-index.xml\n`),
      },
    },
  ];
}
