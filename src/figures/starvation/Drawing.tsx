import {
  Actor,
  Arrow,
  Bar,
  Handle,
  Item,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  Path,
  Slot,
  Worker,
  type Rect,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import { MAX_RATE, POLICIES, type StarvationActions, type StarvationState } from './scenario.ts';
import { HOUR, isIdle, JOB_MINUTES, keysOf, TIERS, type Tier } from './traffic.ts';

type Props = DrawingProps<StarvationState, StarvationActions>;
/** The left side (0) has the high-priority producer and the first worker. */
type SideProps = Props & { readonly side: number };
type Span = Pick<Rect, 'x' | 'width'>;

const PRODUCER = { y: 52, height: 70 };
const LANE = { y: 142, height: 158 };
const LANE_BOTTOM = LANE.y + LANE.height;
const PADDING = 8;
const CARDS = LANE_BOTTOM - PADDING - JOB.compactHeight;
const TALLEST_BAR = 74;
const WORKER = LANE_BOTTOM + 26;
export const HEIGHT = { wide: WORKER + 68, narrow: WORKER + 114 };
const RUNS_AN_HOUR = HOUR / JOB_MINUTES;

const TONES: Readonly<Record<Tier, Tone>> = { high: 'priority', low: 'priority-2' };
const NAMES: Readonly<Record<Tier, string>> = { high: 'High', low: 'Low' };

function half(width: number, side: number): Span {
  return { x: (side * (width + PADDING)) / 2, width: (width - PADDING) / 2 };
}

/** A queue's lane and the distance between its jobs, which shrinks until they all fit. */
function laneOf({ frame, width, side }: SideProps): Span & { readonly key: string; readonly pitch: number } {
  const keys = keysOf(frame.state.policy);
  const key = keys[side] ?? keys[0]!;
  const span = keys.length > 1 ? half(width, side) : { x: 0, width };
  return { ...span, key, pitch: Math.min((span.width - 2 * PADDING) / frame.keys.sortedSet(key).length, 76) };
}

function cardName(tier: Tier, width: number): string {
  if (width >= 35) return tier;
  return width >= 14 ? NAMES[tier][0]! : '';
}

export function Drawing(props: Props): ReactNode {
  const { frame, act } = props;
  const { policy } = frame.state;
  return (
    <>
      <ModeRow
        label="Scheduling policy"
        options={POLICIES}
        value={policy}
        onChange={(option) => act('policy', option)}
      />
      <Producer {...props} side={0} />
      <Producer {...props} side={1} />
      <Queue {...props} side={0} />
      {policy === 'separate' && <Queue {...props} side={1} />}
      <RecentRuns {...props} side={0} />
      <RecentRuns {...props} side={1} />
    </>
  );
}

function Producer({ frame, act, width, isNarrow, side }: SideProps): ReactNode {
  const tier = TIERS[side]!;
  const rate = frame.state.rates[tier];
  const box = half(width, side);
  const middle = box.x + box.width / 2;
  const pill = isNarrow ? 68 : 114;
  const inset = PADDING + pill / 2;
  return (
    <>
      <Actor
        kind="service"
        name={`${NAMES[tier]} priority`}
        status={!isNarrow && 'producer'}
        inline
        {...box}
        {...PRODUCER}
      />
      <Bar x={box.x + PADDING} y={PRODUCER.y + 46} width={box.width - 2 * PADDING} height={2} tone={TONES[tier]} />
      <Handle
        label={`${NAMES[tier]}-priority arrivals`}
        text={`${count(rate, 'job')} an hour`}
        min={1}
        max={MAX_RATE[tier]}
        step={1}
        value={rate}
        scale={scaleLinear([1, MAX_RATE[tier]], [box.x + inset, box.x + box.width - inset])}
        y={PRODUCER.y + 32}
        width={pill}
        onChange={(value) => act(tier, value)}
      >
        {isNarrow ? `${rate}/h` : `${rate} an hour`}
      </Handle>
      <Arrow
        from={{ x: middle, y: PRODUCER.y + PRODUCER.height + 1 }}
        to={{ x: middle, y: LANE.y - 2 }}
        tone={TONES[tier]}
      />
    </>
  );
}

function Queue(props: SideProps): ReactNode {
  const { frame, width } = props;
  const { policy, waiting, now } = frame.state;
  const { key, pitch, ...lane } = laneOf(props);
  const jobs = frame.keys.sortedSet(key).map((entry) => {
    const { tier, addedAt } = waiting.find(({ id }) => id === entry.member)!;
    return { ...entry, tier, wait: now - addedAt };
  });
  const longest = Math.max(...jobs.map(({ wait }) => wait));
  const oldest = jobs.findIndex(({ wait }) => wait === longest);
  const barHeight = scaleLinear([0, Math.max(...waiting.map(({ addedAt }) => now - addedAt), 80)], [1, TALLEST_BAR]);
  const cardWidth = pitch * 0.9;
  return (
    <>
      <Lane {...lane} {...LANE} label={jobs.length > 0 ? `${count(jobs.length, 'job')} waiting` : 'Empty queue'} />
      {policy !== 'separate' && (
        <Label x={width - 10} y={LANE.y + 6} anchor="end">
          Bars show waiting time
        </Label>
      )}
      <KeyList name={key} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ tier, wait }, rank) => {
          const x = lane.x + PADDING + pitch * rank;
          const top = CARDS - 3 - barHeight(wait);
          const producer = half(width, TIERS.indexOf(tier));
          const name = cardName(tier, cardWidth);
          const hasAllLabels = pitch >= 54;
          const margin = hasAllLabels ? 0 : 56;
          const labelX = Math.min(Math.max(x + cardWidth / 2, lane.x + margin), lane.x + lane.width - margin);
          return (
            <>
              <Bar x={x + cardWidth * 0.2} y={top} width={cardWidth * 0.6} height={barHeight(wait)} />
              <Job
                name={name}
                x={x}
                y={CARDS}
                width={cardWidth}
                tone={TONES[tier]}
                from={{ x: producer.x + (producer.width - cardWidth) / 2, y: LANE.y - 20 }}
              />
              {name !== tier && <span className="visually-hidden">{tier} priority</span>}
              {(hasAllLabels || rank === oldest) && (
                <Item x={labelX} y={top - 19}>
                  <Label x={0} y={0} anchor="middle" tone="ink" strong={rank === oldest}>
                    {hasAllLabels ? `${wait} min` : `waited ${wait} min`}
                  </Label>
                </Item>
              )}
            </>
          );
        }}
      </KeyList>
    </>
  );
}

function RecentRuns(props: SideProps): ReactNode {
  const { frame, width, height, isNarrow, side } = props;
  const { runs, now, isJump } = frame.state;
  const box = half(width, side);
  const lane = laneOf(props);
  const head = lane.x + PADDING + lane.pitch * 0.45;
  const recent = runs.filter(({ worker, startedAt }) => worker === side && startedAt > now - HOUR);
  const columns = isNarrow ? RUNS_AN_HOUR / 2 : RUNS_AN_HOUR;
  const pitch = (box.width - 2 * PADDING + 3) / columns;
  const slot = (index: number): Rect => ({
    x: box.x + PADDING + pitch * (index % columns),
    y: WORKER + (isNarrow ? 50 : 34) + 30 * Math.floor(index / columns),
    width: pitch - 3,
    height: JOB.compactHeight,
  });
  const inlet = box.x + head - lane.x;
  return (
    <>
      <Path d={`M${head},${LANE_BOTTOM}V${LANE_BOTTOM + 8}H${inlet}`} />
      <Arrow from={{ x: inlet, y: LANE_BOTTOM + 8 }} to={{ x: inlet, y: WORKER - 2 }} />
      <Worker
        name={isIdle(runs, side, now) ? 'Idle worker' : `Worker ${side + 1}`}
        status={width < 640 ? 'in the past hour' : 'jobs started in the past hour'}
        inline={!isNarrow}
        {...box}
        y={WORKER}
        height={height - WORKER}
      />
      {range(recent.length, RUNS_AN_HOUR).map((index) => (
        <Slot key={index} {...slot(index)} />
      ))}
      <KeyList
        name={`worker-${side + 1}`}
        label={`Jobs that worker ${side + 1} started in the past hour`}
        members={recent.map(({ id, tier }) => ({ member: id, tier }))}
        marks={() => ({ claimed: true })}
      >
        {({ tier }, index) => (
          <Job
            name={tier}
            tone={TONES[tier]}
            look="filled"
            from={{ x: lane.x + PADDING, y: CARDS }}
            order={isJump ? index : 0}
            {...slot(index)}
          />
        )}
      </KeyList>
    </>
  );
}
