import { grid, type Rect, type StageSize } from '#ui/drawing/index.ts';

/** On a phone, the task, the drawing and the tools fit on one screen. */
export const HEIGHT = { wide: 412, narrow: 374 };

/** The strip of floor under the scene. */
export interface Layout extends Readonly<Record<'completed' | 'failed' | 'board', Rect>> {
  readonly sceneHeight: number;
  /** The worker's three buttons. */
  readonly buttons: readonly Rect[];
}

/** Puts the worker's buttons beside the trays, or under them on a phone. `failed` takes room only when it is in use. */
export function layOut({ width, height, isNarrow }: StageSize, hasFailed: boolean): Layout {
  const gap = isNarrow ? 4 : 10;
  const row = isNarrow ? { y: height - 114, height: 62 } : { y: height - 88, height: 78 };
  const panel = isNarrow
    ? { x: gap, y: height - 48, width: width - 2 * gap, height: 44 }
    : { ...row, x: gap, width: 136 };
  const cell = grid(panel, isNarrow ? { columns: 3, gap } : { rows: 2, gap: 5 });
  const buttons = isNarrow
    ? [0, 1, 2].map((index) => cell(index))
    : [cell(0), { ...cell(1), width: 85 }, { ...cell(1), x: gap + 90, width: 46 }];

  const boardWidth = isNarrow ? Math.max(width * 0.42, 132) : Math.max(width * 0.24, 168);
  const board = { ...row, x: width - gap - boardWidth, width: boardWidth };
  const [start, end] = [isNarrow ? gap : panel.width + 2 * gap, board.x - gap];
  const failedWidth = Math.max((end - start) * 0.3, isNarrow ? 52 : 70);
  const failed = { ...row, x: end - failedWidth, width: failedWidth };
  const completed = { ...row, x: start, width: (hasFailed ? failed.x - gap : end) - start };
  return { sceneHeight: row.y + (isNarrow ? 2 : 0), buttons, completed, failed, board };
}
