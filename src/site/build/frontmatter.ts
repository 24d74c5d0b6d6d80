import { parseFrontmatter } from 'astro/markdown';
import { z } from 'astro/zod';
import { SOURCE_IDS } from '#course/lesson/reference/sources.ts';
import { SYMPTOM_GROUPS } from '../notes/symptoms.ts';

const text = z
  .string({
    error: ({ input }) => (input === undefined || input === null ? 'is required' : 'must be text; put it in quotes'),
  })
  .trim()
  .min(1, 'must not be empty');

const CODE_FORMAT = 'must look like R4 (chapter), R4.03 (module) or R4.03.2 (dive)';
const sourceId = z.enum(SOURCE_IDS, {
  error: ({ input }) => `"${String(input)}" is not in src/course/lesson/reference/sources.ts`,
});

/** How search finds and ranks the cause of a symptom. */
const searchFields = { keywords: text.optional(), frequency: z.enum(['common', 'rare']).optional() };

/** The fields that the course adds to Starlight's frontmatter. See docs/lessons.md. */
export const courseFields = z.object({
  // Optional only for pages outside the navigation, such as the 404 page.
  claim: text.optional(),
  teaser: text.max(64, 'must fit on one line of the Next card, which holds 64 characters').optional(),
  code: z
    .string(CODE_FORMAT)
    .regex(/^R\d+(?:\.\d\d(?:\.[1-9]\d*)?)?$/, CODE_FORMAT)
    .optional(),
  order: z.number('must be a number').optional(),
  minutes: z.int('must be a whole number').positive('must be at least 1').optional(),
  edition: z.int('must be a whole number').positive('must be at least 1').optional(),
  keywords: searchFields.keywords,
  subjects: z.array(text).optional(),
  sources: z.array(z.object({ id: sourceId, why: text })).default([]),
  symptoms: z.array(z.object({ group: z.enum(SYMPTOM_GROUPS), text, section: text, ...searchFields })).default([]),
  related: z.array(z.object({ page: text, why: text })).default([]),
});

/** A field note's frontmatter. */
export const noteFields = z.strictObject({
  title: text,
  description: text,
  symptoms: z.array(z.enum(SYMPTOM_GROUPS)).min(1),
  ...searchFields,
  lesson: text,
  sources: courseFields.shape.sources,
});

const fields = { title: text, description: text.optional(), ...courseFields.shape, claim: text };

// Strict, because a misspelt field, or Starlight's `slug` or `draft`, would silently break the navigation.
const schema = z.strictObject(fields, {
  error: (issue) =>
    issue.code === 'unrecognized_keys'
      ? `unknown field "${issue.keys.join('", "')}"; the fields are ${Object.keys(fields).join(', ')}`
      : undefined,
});

export type Frontmatter = z.infer<typeof schema>;

/** Parses and validates a page's frontmatter. Returns `data` only if there are no `problems`. */
export function readFrontmatter(mdx: string): { data?: Frontmatter; problems: string[] } {
  let yaml: unknown;
  try {
    yaml = parseFrontmatter(mdx).frontmatter;
  } catch (error) {
    return { problems: [`invalid YAML (text that contains ": " needs quotes): ${(error as Error).message}`] };
  }
  const result = schema.safeParse(yaml);
  if (result.success) return { data: result.data, problems: [] };
  return { problems: result.error.issues.map(({ path, message }) => `${path.join('.')} ${message}`.trim()) };
}
