import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { parseExample } from '#course/lesson/code/example-source.ts';

/** What a reader needs to know about a name that they will meet in a demo. */
const REMARKS = {
  withFix: 'The demo runs twice, without the fix and then with it.',
  'takeJob(': '`takeJob()` stands in for a worker.',
  'setClock(': '`setClock()` fakes the time.',
};

/** Explains the scaffolding that a note's examples show. Returns an empty string if they have none. */
export function describeDemos(mdx: string): string {
  const excerpts = [...mdx.matchAll(/<Example name="([^"]+)"/g)].map(
    ([, name]) => parseExample(name!, readMarkedExample(name!) ?? '').excerpt,
  );
  return Object.entries(REMARKS)
    .flatMap(([name, remark]) => (excerpts.some((excerpt) => excerpt.includes(name)) ? remark : []))
    .join(' ');
}
