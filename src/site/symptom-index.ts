const LABELS = {
  late: 'Runs late',
  twice: 'Runs twice',
  'out-of-order': 'Runs out of order',
  stuck: 'Gets stuck',
  lost: 'Gets lost',
  error: 'Fails with an error',
  other: 'Other tools and older versions',
};

export const SYMPTOM_GROUPS: readonly string[] = Object.keys(LABELS);

interface Lesson {
  readonly url: string;
  readonly symptoms: readonly { readonly group: string; readonly text: string; readonly section: string }[];
}

interface SymptomGroup {
  readonly label: string;
  readonly links: readonly { readonly href: string; readonly text: string }[];
}

/**
 * Groups lesson sections and the field notes in an MDX source by symptom. Lessons come first, because they cover the
 * more common causes.
 * @throws {Error} if a note has no heading, or a missing or unknown symptom
 */
export function indexBySymptom(mdx: string, lessons: readonly Lesson[] = []): SymptomGroup[] {
  const sections = lessons.flatMap(({ url, symptoms }) =>
    symptoms.map(({ group, text, section }) => ({ group, text, href: `${url}#${section}` })),
  );
  const notes = [...mdx.matchAll(/<(?:Field|Short)Note\s+id="([^"]+)"([^>]*)>\s*(?:### (.+))?/g)].flatMap(
    ([, id = '', props = '', text]) => {
      const groups = /symptoms="([^"]+)"/.exec(props)?.[1]?.split(' ');
      if (!text || !groups?.every((group) => SYMPTOM_GROUPS.includes(group))) {
        throw new Error(`Field note "${id}" needs a heading and symptoms from: ${SYMPTOM_GROUPS.join(', ')}`);
      }
      return groups.map((group) => ({ group, text, href: `#${id}` }));
    },
  );
  return Object.entries(LABELS).map(([name, label]) => ({
    label,
    links: [...sections, ...notes].filter(({ group }) => group === name),
  }));
}
