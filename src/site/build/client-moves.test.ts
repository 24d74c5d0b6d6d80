import { expect, test } from 'vitest';
import { MoveTable, parseItem } from '#progress/move-table.ts';
import { MOVES } from '#progress/moves.ts';
import { redirectFor } from '#progress/redirect.ts';
import { headingMovesOn, SHARED_MOVES } from './client-moves.ts';

test('redirects the same way with a page’s own moves as with the whole table', () => {
  const items = MOVES.map(({ from }) => parseItem(from));
  for (const path of new Set(items.map((item) => item.path))) {
    const table = new MoveTable([...SHARED_MOVES, ...headingMovesOn(path)]);
    const links = items.map(({ name }) => `${path}#${name}`);
    expect(links.map((link) => redirectFor(link, table))).toEqual(links.map((link) => redirectFor(link)));
  }
});

test('sends no headings to a page where none have moved', () => {
  expect(headingMovesOn('/404/')).toEqual([]);
});
