import { Dot, Label, Path, useStage } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { SLOT_BITS } from './scenario.ts';

const DOUBLE_BITS = 53;

interface BitStripProps {
  readonly score: number;
  readonly flipped: number | undefined;
  readonly y: number;
}

/** The score in binary, with a filled cell for each 1. Bits that a double cannot hold are red. */
export function BitStrip({ score, flipped, y }: BitStripProps): ReactNode {
  const { width, isNarrow } = useStage();
  const bits = [...BigInt(score).toString(2).padStart(DOUBLE_BITS, '0')].toReversed();
  const lost = bits.length - DOUBLE_BITS;
  const x = scaleBand(range(bits.length), [width, 0]).paddingInner(0.25);
  const cells = (indexes: readonly number[]): string =>
    indexes.map((bit) => `M${x(bit)!.toFixed(1)},${y}v18h${x.bandwidth().toFixed(1)}v-18z`).join('');
  const fields = [
    ['lost', range(lost)],
    ['arrival', range(lost, SLOT_BITS)],
    ['due', range(SLOT_BITS, bits.length)],
  ] as const;
  return (
    <>
      {fields.map(([tone, indexes]) => (
        <Fragment key={tone}>
          <Path d={cells(indexes)} tone={tone} fill="tint" weight={tone === 'lost' ? 2 : 0.4} instant />
          <Path d={cells(indexes.filter((bit) => bits[bit] === '1'))} tone={tone} fill="solid" weight={0} instant />
        </Fragment>
      ))}
      {flipped !== undefined && flipped < bits.length && (
        <Dot x={x(flipped)! + x.bandwidth() / 2} y={y - 7} radius={3} />
      )}
      <Label x={0} y={y + 23} tone="due">
        {!isNarrow && 'in binary: '}
        <b>{bits.length - SLOT_BITS} time bits</b>
      </Label>
      <Label x={width} y={y + 23} anchor="end" tone={lost > 0 ? 'lost' : 'arrival'} strong>
        {lost > 0 ? `${count(lost, 'tie-breaker bit')} lost` : `${SLOT_BITS} tie-breaker bits`}
      </Label>
    </>
  );
}
