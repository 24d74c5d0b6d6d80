import { Bar, grid, Handle, KeyList, Label, Path, TimedText, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { PolicyRow, queueLeft } from './PolicyRow.tsx';
import { MAX_RATE, timeOfDay, type StarvationActions, type StarvationState } from './scenario.ts';
import { TIER_LOOKS } from './tiers.ts';
import { keysOf, TIERS, type Tier } from './traffic.ts';

type Props = DrawingProps<StarvationState, StarvationActions>;

export const HEIGHT = 380;
const HEADINGS = 60;
const ROWS = 81;

export function Drawing(props: Props): ReactNode {
  const { frame, width, isNarrow } = props;
  const { state, keys } = frame;
  const producer = grid({ x: 0, y: 0, width, height: 52 }, { columns: 2, gap: isNarrow ? 16 : 40 });
  const row = grid({ x: 0, y: ROWS, width, height: HEIGHT - ROWS }, { rows: 3, gap: 5 });
  return (
    <>
      {TIERS.map((tier, index) => (
        <Arrivals key={tier} {...props} tier={tier} box={producer(index)} />
      ))}
      <Label x={8} y={HEADINGS}>
        Workers
      </Label>
      <Label x={queueLeft(isNarrow)} y={HEADINGS}>
        {width < 330
          ? 'Taller is older'
          : width < 680
            ? 'Queue (taller is older)'
            : 'Queue: each bar is a job, and it grows while it waits'}
      </Label>
      <Label x={width - 8} y={HEADINGS} anchor="end" tone={TIER_LOOKS.low.tone} strong>
        {isNarrow ? 'Low started' : 'Low-priority started'}
      </Label>
      <Label x={width} y={0} anchor="end" tone="ink" strong>
        <TimedText text={timeOfDay} />
      </Label>
      {(['strict', 'ageing', 'separate'] as const).map((policy, index) => (
        <PolicyRow key={policy} {...{ state, policy, isNarrow }} box={row(index)} />
      ))}
      {keysOf(state.policy).map((key) => (
        <KeyList key={key} name={key} members={keys.sortedSet(key)} marks={(_, rank) => ({ head: rank === 0 })} />
      ))}
    </>
  );
}

/** A tier's legend, and the slider for its arrival rate. */
function Arrivals({ frame, act, isNarrow, tier, box }: Props & { readonly tier: Tier; readonly box: Rect }): ReactNode {
  const { name, tone, fill } = TIER_LOOKS[tier];
  const rate = frame.state.rates[tier];
  const pill = isNarrow ? 68 : 114;
  return (
    <>
      <Path d={`M${box.x + 1},2h9v14h-9z`} tone={tone} fill={fill} instant />
      <Label x={box.x + 17} y={0} tone={tone} strong>
        {name}
        {box.width > 150 && (isNarrow ? ' priority' : '-priority jobs arriving')}
      </Label>
      <Bar x={box.x} y={37} width={box.width} height={2} />
      <Handle
        label={`${name}-priority arrivals`}
        text={`${count(rate, 'job')} an hour`}
        min={1}
        max={MAX_RATE[tier]}
        value={rate}
        scale={scaleLinear([1, MAX_RATE[tier]], [box.x + pill / 2, box.x + box.width - pill / 2])}
        y={23}
        width={pill}
        onChange={(value) => act(tier, value)}
      >
        {isNarrow ? `${rate}/h` : `${rate} an hour`}
      </Handle>
    </>
  );
}
