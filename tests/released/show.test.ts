/** A `<Show>` phrase is a link to a figure on its own page, so it must replay like a released link. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Replay } from '#engine/replay/index.ts';
import { contentFiles, urlOf } from '#site/build/course-files.ts';
import { figuresOn, loadScenario } from './figures.ts';

describe.each(contentFiles().filter((file) => showTags(file).length > 0))('%s', (file) => {
  test.each(showTags(file))('%s', async (tag) => {
    const placed = figuresOn(urlOf(file)).find(({ id }) => id === propOf(tag, 'figure'));
    if (!placed) throw new Error(`${file} has no figure with the id ${propOf(tag, 'figure')}`);
    const replay = new Replay(await loadScenario(placed), placed.opening);
    await replay.open(propOf(tag, 'state'));
    expect(replay.view().problem).toBe('');
  });
});

function showTags(file: string): string[] {
  return [...new Set(readFileSync(file, 'utf8').match(/<Show\b[^>]*>/g))];
}

function propOf(tag: string, name: string): string {
  const value = new RegExp(`\\s${name}="([^"]+)"`).exec(tag)?.[1];
  if (!value) throw new Error(`Write ${name}="…" in ${tag}`);
  return value;
}
