import { readFileSync } from 'node:fs';
import { parseFrontmatter } from 'astro/markdown';
import { z } from 'astro/zod';
import { contentFiles, isNote, urlOf } from './course-files.ts';
import { noteFields } from './frontmatter.ts';

export interface NotePage extends Readonly<z.infer<typeof noteFields>> {
  readonly url: string;
  readonly hasExample: boolean;
}

/**
 * Reads the field notes, sorted by title. They are not part of the course's navigation.
 * @throws {Error} naming the first invalid note
 */
export function readNotes(): NotePage[] {
  const notes = contentFiles()
    .filter(isNote)
    .map((file) => {
      const mdx = readFileSync(file, 'utf8');
      const { data, error } = noteFields.safeParse(parseFrontmatter(mdx).frontmatter);
      if (error) throw new Error(`Invalid field note ${file} (see docs/lessons.md):\n${z.prettifyError(error)}`);
      return { ...data, url: urlOf(file), hasExample: mdx.includes('<Example') };
    });
  return notes.toSorted((a, b) => a.title.localeCompare(b.title, 'en', { ignorePunctuation: true }));
}
