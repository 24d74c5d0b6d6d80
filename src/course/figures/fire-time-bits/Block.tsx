import { SCORES_PER_MS } from '#engine/queue/index.ts';
import { Label, Path } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { RULER_HEIGHT, Tile, TILE_HEIGHT } from '../shared/drawings/MillisecondRuler.tsx';

const LAST_SLOT = SCORES_PER_MS - 1;
const TILES = [0, 1, 2, 3, '…', LAST_SLOT];
const LAST_TILE_WIDTH = 35;
/** A narrower block has no room for its first score. */
const ROOMY = 104;

const tileOf = (slot: number): number => TILES.indexOf(TILES.includes(slot) ? slot : '…');

function placeTile(index: number, blockWidth: number): { x: number; width: number } {
  const margin = blockWidth / 50;
  const last = Math.max(LAST_TILE_WIDTH, blockWidth / 4);
  const pitch = (blockWidth - 2 * margin - last) / (TILES.length - 1);
  const width = TILES[index] === LAST_SLOT ? last : pitch;
  return { x: margin + index * pitch + width / 2, width: width - margin / 2 };
}

/** How far into its block a score is, in px. Tie-breakers without a tile share the ellipsis. */
export const offsetOf = (score: number, blockWidth: number): number =>
  placeTile(tileOf(score % SCORES_PER_MS), blockWidth).x;

/** Abbreviates a score to its last six digits. */
export const tailOf = (score: number): string => String(BigInt(score)).replace(/^\d+(\d{3})(\d{3})$/, '…$1 $2');

interface BlockProps {
  readonly ms: number;
  readonly x: number;
  readonly width: number;
  /** The top of the ruler. */
  readonly axis: number;
  /** The scores that are in use. */
  readonly taken: readonly number[];
}

/** One millisecond's tie-breakers above the ruler, and the scores that they cover under it. */
export function Block({ ms, x, width, axis, taken }: BlockProps): ReactNode {
  const underside = axis + RULER_HEIGHT;
  return (
    <>
      {TILES.map((label, index) => {
        const tile = placeTile(index, width);
        const isTaken = taken.some((score) => tileOf(score % SCORES_PER_MS) === index);
        return (
          <Tile key={label} x={x + tile.x} y={axis - TILE_HEIGHT - 2} width={tile.width} isTaken={isTaken}>
            {label}
          </Tile>
        );
      })}
      <Path d={`M${x + 4},${underside + 3}q0,5 5,5h${width - 18}q5,0 5,-5`} instant />
      <Label x={x + width / 2} y={underside + 10} anchor="middle" isSilent>
        <b data-tone="ink">{SCORES_PER_MS} scores</b>
        <br />
        {width >= ROOMY && `from ${tailOf(ms * SCORES_PER_MS)}`}
      </Label>
    </>
  );
}
