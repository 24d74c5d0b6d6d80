import { readFileSync, writeFileSync } from 'node:fs';
import type { AstroIntegration } from 'astro';
import { readCourse } from '../build/read-course.ts';
import { readNotes } from '../build/read-notes.ts';
import { splitPage, type Section, type Topic } from './sections.ts';

/** These pages only repeat the titles and summaries of others. */
const UNLISTED = new Set(['/', '/sources/']);
/** Short entries and summaries match easily, and would otherwise crowd out the lessons. */
const WEIGHTS: Readonly<Record<string, number>> = {
  '/field-notes/': 0.6,
  '/teach/': 0.6,
  '/glossary/': 0.7,
  '/cheat-sheet/': 0.75,
  '/inspect/': 0.75,
  '/r4-06/': 0.85,
  '/production/': 0.88,
};
const NOTE_WEIGHT = 0.92;

/** Reads the searchable text of the site that was built in `dir`. @throws if a symptom names a missing section */
export function readTopics(dir: URL): Topic[] {
  const split = (url: string): Section[][] => splitPage(readFileSync(new URL(`.${url}index.html`, dir), 'utf8'), url);
  const pages = readCourse()
    .filter(({ url }) => !UNLISTED.has(url))
    .flatMap(({ url, file, title, code, symptoms, keywords, subjects = [], description = '' }) => {
      const [page, ...parts] = split(url);
      const weight = WEIGHTS[url] ?? 1;
      // A section that answers a symptom stands alone, like a field note, and is found by that symptom's words too.
      const answers = symptoms.map(({ section: anchor, ...symptom }) => {
        const section = page!.find((candidate) => candidate.url === `${url}#${anchor}`);
        if (!section) throw new Error(`${url} lists a symptom for #${anchor}, but has no such heading`);
        return { ...symptom, section };
      });
      const bySection = Map.groupBy(answers, ({ section }) => section);
      return [
        // Without its terms, a page is only a table of contents.
        {
          label: code ? 'Lesson' : 'Tools and reference',
          weight: parts.length > 0 ? 0.6 : weight,
          description,
          // A tool has almost no static text, so its description stands in for that.
          keywords: file.endsWith('.astro') ? description : keywords,
          code,
          subjects: code ? [title, ...subjects] : undefined,
          sections: page!.filter((section) => !bySection.has(section)),
        },
        ...Array.from(bySection, ([section, entries]) => ({
          label: title,
          weight,
          description: entries.map(({ text }) => text).join(' '),
          keywords: entries.flatMap((entry) => entry.keywords ?? []).join(' '),
          frequency: entries.find(({ frequency }) => frequency)?.frequency,
          sections: [section],
        })),
        ...parts.map((sections) => ({ label: title, weight, sections })),
      ];
    });
  const notes = readNotes().map(({ url, description, keywords, frequency }) => ({
    label: 'Field notes',
    weight: NOTE_WEIGHT,
    description,
    keywords,
    frequency,
    sections: split(url)[0]!,
  }));
  return [...pages, ...notes];
}

/** Writes `search.json`, which the browser indexes when search is first opened. */
export function searchData(): AstroIntegration {
  return {
    name: 'search-data',
    hooks: {
      'astro:build:done': ({ dir }) => writeFileSync(new URL('search.json', dir), JSON.stringify(readTopics(dir))),
    },
  };
}
