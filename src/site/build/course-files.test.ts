import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, win32 } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { optionalQuestionsOn, questionsOn, urlOf } from './course-files.ts';

test.each([
  ['content/index.mdx', '/'],
  ['content/r4/index.mdx', '/r4/'],
  ['content/r4-03/reindex.mdx', '/r4-03/reindex/'],
])('maps %s to %s with either path separator', (file, url) => {
  expect(urlOf(file)).toBe(url);
  expect(urlOf(win32.normalize(file))).toBe(url);
});

test('tells the questions inside Deeper from those in the main line', () => {
  const folder = mkdtempSync(join(tmpdir(), 'course-files-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const page = { file: join(folder, 'lesson.mdx') };
  writeFileSync(
    page.file,
    `<Predict question="first" seed={3} />
<Deeper><Predict question="extra" /><Predict question="first" /></Deeper>
<Predict question="second" />`,
  );
  expect(questionsOn(page)).toEqual(['first', 'extra', 'second']);
  expect(questionsOn(page, { skipDeeper: true })).toEqual(['first', 'second']);
  expect(optionalQuestionsOn(page)).toEqual(['extra']);
});
