import { toText } from '#engine/redis/index.ts';
import { JOB_SIZE, labelSize, shorten, textWidth } from '../../cast/index.ts';
import { edgeMargin } from '../../layout.ts';
import type { Measures } from './measures.ts';
import type { Spot } from './types.ts';

/** How far a name may reach over a lower neighbour, or past the end of the row, in px. */
const OVERHANG = 18;

/** Fits the names of a row of jobs. One that is too long leans into any free space beside it, and is then shortened. */
export function fitNames(row: readonly Spot[], measures: Measures, nameOf = toText): Spot[] {
  const { slot, plinthWidth, jobScale, jobHeight, lineHeight, area, isNarrow } = measures;
  const size = labelSize(isNarrow);

  /** How far a name can reach from the middle of its job towards a neighbour. */
  function reach(spot: Spot, other: Spot | undefined): number {
    if (!other) return slot / 2 + (spot.zone === 'set' && spot === row[0] && measures.list ? 2 : OVERHANG);
    if (other.isHidden) return slot / 2;
    const rise = spot.y - other.y;
    if (rise <= -lineHeight - (other.look.note ? lineHeight : 0)) return slot / 2 + OVERHANG;
    if (rise >= jobHeight - lineHeight) return slot - plinthWidth / 2;
    // A job's stamp sticks out on its right.
    const body = (JOB_SIZE.width / 2) * jobScale + (other.x < spot.x && other.look.stamp ? 6 : 0);
    const name = Math.min(textWidth(nameOf(other.member), size) / 2 + 3, slot / 2 + 1);
    return slot - (rise >= lineHeight ? body : rise > 3 ? Math.max(body, name) : name);
  }

  return row.map((spot, index) => {
    if (spot.isHidden) return { ...spot, look: { ...spot.look, label: nameOf(spot.member) } };
    const left = reach(spot, row[index - 1]);
    const right = Math.min(reach(spot, row[index + 1]), area.x + area.width - spot.x - edgeMargin(area.width));
    const label = shorten(nameOf(spot.member), left + right, size);
    const half = textWidth(label, size) / 2;
    const padded = Math.min(half + 4, (left + right) / 2);
    const nudge = Math.max(padded - left, 0) - Math.max(padded - right, 0);
    return { ...spot, look: { ...spot.look, label, nudge } };
  });
}
