/** Most moves are renamed headings, so browsers receive only the headings of the page they are on. */
import type { Plugin } from 'vite';
import { moves, MoveTable, parseItem } from '#progress/move-table.ts';
import { MOVES, type Move } from '#progress/moves.ts';

/** The moves that every page needs in order to read progress and figure links. */
export const SHARED_MOVES: readonly Move[] = MOVES.filter(({ kind }) => kind !== 'heading');

const shared = new MoveTable(SHARED_MOVES);
const oldHeadings = new Set(MOVES.map(({ from }) => parseItem(from).name));

/** The moves that a page needs in addition to the shared ones, each leading directly to its final target. */
export function headingMovesOn(path: string): Move[] {
  return [...oldHeadings].flatMap((name): Move[] => {
    const [to, fallback] = [moves, shared].map((table) => {
      const target = table.resolve('heading', { path, name });
      return `${target.path}#${target.name}`;
    });
    return to === fallback ? [] : [{ kind: 'heading', from: `${path}#${name}`, to: to! }];
  });
}

/** A Vite plugin that reduces `MOVES` to the shared moves in browser bundles. */
export const clientMoves: Plugin = {
  name: 'client-moves',
  enforce: 'pre',
  load: (id, options) =>
    !options?.ssr && id.endsWith('/src/progress/moves.ts')
      ? `export const MOVES = ${JSON.stringify(SHARED_MOVES)};`
      : undefined,
};
