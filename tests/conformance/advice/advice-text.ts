/** Reads the advice that the lessons, the field notes and the inspector give. */
import { readdirSync, readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { MESSAGES } from '#engine/diagnosis/messages/table.ts';

function readFolder(kind: string, folder: string): [string, string][] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.(?:ts|mdx)$/.test(file))
    .map((file) => [
      `${kind} ${file.replace(/\.\w+$/, '')}`,
      readFileSync(`${folder}/${file}`, 'utf8').replaceAll('\\`', '`'),
    ]);
}

/** Each text, under `lesson PATH`, `note ID`, `message ID`, `rule FILE` or `shared advice`. */
export const ADVICE_TEXT: ReadonlyMap<string, string> = new Map([
  ...readFolder('lesson', 'content').filter(([source]) => !source.startsWith('lesson field-notes/')),
  ...readFolder('note', 'content/field-notes'),
  ...readFolder('rule', 'src/engine/diagnosis/rules'),
  ...Object.entries(MESSAGES).map(([id, { fix }]): [string, string] => [`message ${id}`, fix]),
  ['shared advice', readFileSync('src/engine/diagnosis/advice.ts', 'utf8')],
]);

/** The code that a note shows, exactly as readers copy it. */
export function readCode(note: string): string {
  return /```js\n(.+?)```/s.exec(ADVICE_TEXT.get(`note ${note}`)!)![1]!;
}

/** The function that a note shows. */
export function loadCode(note: string): (...args: unknown[]) => unknown {
  return runInThisContext(`(${readCode(note)})`);
}
