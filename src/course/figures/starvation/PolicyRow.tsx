import { Arrow, Item, Job, JOB, Label, Line, TimedPath, TimedText, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { queueBars } from './queue-bars.ts';
import { POLICIES, type StarvationState } from './scenario.ts';
import { StartedPile } from './StartedPile.tsx';
import { TIER_LOOKS } from './tiers.ts';
import { countLow, HOUR, keysOf, OPENS, PENALTY, runningAt, TIERS, trafficAt, type Policy } from './traffic.ts';

const PADDING = 8;
const HEADER = 33;
const ARROW = 20;
const RULES: Readonly<Record<Policy, string>> = {
  strict: 'high always goes first',
  ageing: `low goes first if it is ${PENALTY.low} min older`,
  separate: 'one worker each',
};
const SHORT_RULES: typeof RULES = {
  strict: 'high first',
  ageing: `low first if ${PENALTY.low} min older`,
  separate: '1 worker each',
};
const cardWidth = (isNarrow: boolean): number => (isNarrow ? 42 : 72);
export const queueLeft = (isNarrow: boolean): number => PADDING + cardWidth(isNarrow) + ARROW;

interface PolicyRowProps {
  readonly state: StarvationState;
  readonly policy: Policy;
  readonly box: Rect;
  readonly isNarrow: boolean;
}

/** One policy's workers, queues and results. */
export function PolicyRow({ state, policy, box, isNarrow }: PolicyRowProps): ReactNode {
  const traffic = state.outcomes[policy];
  const started = countLow(trafficAt(traffic, state.now));
  const card = cardWidth(isNarrow);
  const resultWidth = isNarrow ? 70 : 140;
  const body = { y: box.y + HEADER, height: box.height - HEADER - PADDING };
  const bottom = body.y + body.height;
  const [left, right] = [queueLeft(isNarrow), box.width - resultWidth - PADDING];
  // With separate queues, the second worker sits beside a short queue of its own.
  const isSplit = policy === 'separate';
  const lowLeft = right - (isNarrow ? 22 : 72);
  const queues = isSplit
    ? [
        { x: left, width: lowLeft - ARROW - card - PADDING - left },
        { x: lowLeft, width: right - lowLeft },
      ]
    : [{ x: left, width: right - left }];
  const lowerY = bottom - JOB.compactHeight;
  const workers = [
    { x: PADDING, y: isSplit ? lowerY : lowerY - JOB.compactHeight - 4 },
    { x: isSplit ? lowLeft - ARROW - card : PADDING, y: lowerY },
  ];
  function backlog(time: number): string {
    const { waiting } = trafficAt(traffic, time);
    const oldest = Math.floor(time - (waiting[0]?.addedAt ?? time));
    return `${waiting.length} waiting${box.width < 680 ? '' : `, oldest ${oldest} min`}`;
  }

  return (
    <>
      <Item {...box} className="actor is-inline" tone={policy === state.policy ? 'ink' : undefined} instant>
        <b>{POLICIES[policy]}</b>
        <span>{(box.width < 340 ? SHORT_RULES : RULES)[policy]}</span>
      </Item>
      <Label x={right - 4} y={box.width < 680 ? body.y - 2 : box.y + 8} anchor="end">
        <TimedText text={backlog} />
      </Label>
      {workers.map((point, worker) => {
        const run = runningAt(traffic.runs, worker, state.now);
        if (!run)
          return <Job key={`${point.x},${point.y}`} {...point} width={card} name="idle" look="ghost" tone="muted" />;
        const { tone, fill } = TIER_LOOKS[run.tier];
        const from = { x: point.x + ARROW, y: point.y };
        return (
          <Job
            key={run.id}
            {...point}
            width={card}
            name={run.tier}
            tone={tone}
            look={fill === 'solid' ? 'filled' : undefined}
            from={from}
          />
        );
      })}
      {keysOf(policy).map((key, index) => {
        const area = { ...queues[index]!, ...body };
        const bars = queueBars(state, policy, key, area, isNarrow ? 19 : 42);
        const y = isSplit ? bottom - JOB.compactHeight / 2 : lowerY - 2;
        return (
          <div key={key}>
            <Arrow from={{ x: area.x - 4, y }} to={{ x: area.x - ARROW + 3, y }} instant />
            <Line
              from={{ x: area.x, y: bottom + 1 }}
              to={{ x: area.x + area.width - 4, y: bottom + 1 }}
              weight={1}
              instant
            />
            {TIERS.map((tier) => (
              <TimedPath
                key={tier}
                d={(time) => bars(tier, time)}
                tone={TIER_LOOKS[tier].tone}
                fill={TIER_LOOKS[tier].fill}
                weight={1.25}
              />
            ))}
          </div>
        );
      })}
      <StartedPile
        started={started}
        isOverdue={state.now >= OPENS + HOUR / 2}
        box={{ ...body, x: right + 10, width: resultWidth - 10 }}
      />
    </>
  );
}
