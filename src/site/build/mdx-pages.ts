import { getCollection, type CollectionEntry } from 'astro:content';
import { COURSE } from '../course-map.ts';

interface MdxPage {
  readonly url: string;
  /** The title with its code, which tells the chapter apart from the course of the same name. */
  readonly name: string;
  /** The content collection entry. */
  readonly entry: CollectionEntry<'docs'>;
}

/** The pages that are written as MDX, in reading order. */
export async function mdxPages(): Promise<readonly MdxPage[]> {
  const entries = await getCollection('docs');
  return COURSE.flatMap(({ url, displayCode: code, title }) => {
    const entry = entries.find(({ id }) => url === (id === 'index' ? '/' : `/${id}/`));
    return entry ? [{ url, name: code ? `${code} ${title}` : title, entry }] : [];
  });
}
