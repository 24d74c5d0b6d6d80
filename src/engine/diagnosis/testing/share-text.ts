import { readdirSync, readFileSync } from 'node:fs';
import { parseInput } from '../parse/input.ts';
import { exportInput, type ShareRequest } from '../share/index.ts';
import { fromFragment } from '../share/link.ts';
import { NOW } from './diagnose-text.ts';
import { FIXTURES } from './paste-fixtures.ts';

interface Sample {
  readonly name: string;
  readonly text: string;
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const readFolder = (path: string): Sample[] =>
  readdirSync(new URL(path, import.meta.url)).map((name) => ({ name, text: read(path + name) }));

export const SNAPSHOT_TEXT: string = read('../snapshot/fixtures/version-1.txt');
export const CURRENT_SNAPSHOT_TEXT: string = read('../snapshot/fixtures/version-2.txt');
export const PRIVATE_SAMPLES: readonly Sample[] = readFolder('../share/fixtures/private/');

/** Every paste and message fixture. */
export const SAMPLES: readonly Sample[] = [
  ...FIXTURES,
  ...readFolder('pastes/'),
  ...PRIVATE_SAMPLES,
  ...['../parse/messages/samples.txt', '../rules/replies/reports.txt']
    .flatMap((path) => read(path).split(/^## /m).slice(1))
    .map((sample) => {
      const [name = '', ...lines] = sample.split('\n→ ', 1)[0]!.split('\n');
      return { name, text: lines.join('\n') };
    }),
];

/** Exports text as if it were pasted at {@link NOW}. */
export async function shareText(text: string, what: ShareRequest['what'], isRedacted: boolean): Promise<string> {
  return (await exportInput(parseInput(text), { what, isRedacted, site: '' }, NOW))!;
}

/** Joins the inflated link, the copy, the report and the playground session. */
export async function shareEverything(text: string, isRedacted: boolean): Promise<string> {
  const input = parseInput(text);
  const [link, ...others] = await Promise.all(
    (['link', 'paste', 'report', 'session'] as const).map((what) =>
      exportInput(input, { what, isRedacted, site: '' }, NOW),
    ),
  );
  const linked = await fromFragment(link!.split('#')[1]!);
  return [linked!.at, linked!.text, ...others].join('\n');
}
