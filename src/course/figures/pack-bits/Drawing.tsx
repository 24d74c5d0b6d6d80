import { MAIL, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Ground } from '#ui/drawing/cast/index.ts';
import { Handle, KeyList, Label, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { useState, type ReactNode } from 'react';
import { HEADING_Y, Packing } from './Packing.tsx';
import { MINE, SMALL_MULTIPLIER, type PackBitsActions, type PackBitsState } from './scenario.ts';

export const HEIGHT = { wide: 472, narrow: 380 };
const MAX_DRAG = 3 * SMALL_MULTIPLIER - 1;
const TRACK = { y: 21, margin: 10, handle: 172 };
/** Room for the sums and the footer. */
const FLOOR_HEIGHT = 76;
const FOOTER_HEIGHT = 21;

/**
 * The same two jobs stand on their scores under each multiplier. As `mine` arrives later, its sliver grows. With 1000,
 * the sliver fills a whole block and lifts `mine` above `bulk`, and then `mine` hops behind it. With 2³², nothing moves.
 */
export function Drawing({ frame, act, width, height }: DrawingProps<PackBitsState, PackBitsActions>): ReactNode {
  const { tier, counter, cramped } = frame.state;
  // A number that came from the handle is drawn without delay.
  const [dragged, setDragged] = useState<number>();
  const isDragging = dragged === counter;
  const roomy = frame.keys.sortedSet(MAIL.prioritized);
  const floor = height - FLOOR_HEIGHT;
  const footer = height - FOOTER_HEIGHT;
  const inset = TRACK.margin + TRACK.handle / 2;
  const shared = { tier, counter, floor, isDragging, width: width / 2 };
  return (
    <>
      <Ground y={floor} />
      <Line from={{ x: TRACK.margin, y: TRACK.y }} to={{ x: width - TRACK.margin, y: TRACK.y }} weight={3} instant />
      <Handle
        label="Arrival of mine"
        text={String(counter)}
        value={Math.min(counter, MAX_DRAG)}
        min={1}
        max={MAX_DRAG}
        scale={scaleLinear([0, MAX_DRAG], [inset, width - inset])}
        y={TRACK.y - 15}
        width={counter < 10_000 ? TRACK.handle : 230}
        onChange={(value) => {
          setDragged(value);
          act('counter', value);
        }}
      >
        {MINE}: arrival {counter}
      </Handle>
      <Line from={{ x: width / 2, y: HEADING_Y }} to={{ x: width / 2, y: footer - 4 }} weight={1} instant />
      <Packing {...shared} x={0} multiplier={SMALL_MULTIPLIER} set={cramped} />
      <p className="visually-hidden">{cramped.map(({ member, score }) => `${member}, score ${score}`).join('; ')}</p>
      <Packing {...shared} x={width / 2} multiplier={SCORES_PER_TIER} set={roomy} />
      <KeyList
        name={MAIL.prioritized}
        members={roomy}
        marks={(_, rank) => ({ head: rank === 0 })}
        describe={({ score }) => `score ${score}`}
      />
      <Label x={width / 2} y={footer} anchor="middle">
        <b data-tone="ink">sorted set</b>, lowest score first (2 of {roomy.length} jobs)
      </Label>
    </>
  );
}
