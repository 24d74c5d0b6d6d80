const SYMPTOMS = {
  late: 'Runs late',
  twice: 'Runs twice',
  'out-of-order': 'Runs out of order',
  stuck: 'Gets stuck',
  lost: 'Gets lost',
};

interface SymptomGroup {
  readonly label: string;
  readonly notes: readonly { readonly id: string; readonly title: string }[];
}

/**
 * Groups the field notes in an MDX source by symptom.
 * @throws {Error} if a note has no heading, or a missing or unknown symptom
 */
export function indexBySymptom(mdx: string): SymptomGroup[] {
  const notes = Array.from(
    mdx.matchAll(/<FieldNote\s+id="([^"]+)"([^>]*)>\s*(?:## (.+))?/g),
    ([, id = '', props = '', title]) => {
      const symptoms = /symptoms="([^"]+)"/.exec(props)?.[1]?.split(' ');
      if (!title || !symptoms?.every((symptom) => Object.hasOwn(SYMPTOMS, symptom))) {
        throw new Error(`Field note "${id}" needs a heading and symptoms from: ${Object.keys(SYMPTOMS).join(', ')}`);
      }
      return { id, title, symptoms };
    },
  );
  return Object.entries(SYMPTOMS).map(([symptom, label]) => ({
    label,
    notes: notes.filter(({ symptoms }) => symptoms.includes(symptom)),
  }));
}
