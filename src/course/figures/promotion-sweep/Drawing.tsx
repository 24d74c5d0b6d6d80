import { dueBound, MAIL } from '#engine/queue/index.ts';
import { Trace, Trail } from '#ui/drawing/cast/index.ts';
import { Handle, KeyList, Path } from '#ui/drawing/index.ts';
import { PromotionScene, type DelayedJob, type PromotionMeasures } from '#ui/drawing/scenes/promotion/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Backlog } from './Backlog.tsx';
import { Clients, CLIENTS_HEIGHT } from './Clients.tsx';
import { FEW, promotionSweep, type SweepActions, type SweepState } from './scenario.ts';

/** How many members of each key are listed, starting with the next to leave. */
const LISTED = 7;
/** How many jobs one step of the handle adds to a large batch. */
const LARGE_STEP = 50;

/**
 * The jobs under the LIMIT bracket drop out of the delayed set together, and land on the wait list one by one.
 * Meanwhile, another client waits for Redis, and it is served only when the last of them has landed.
 */
export function Drawing({
  frame: { state, keys },
  act,
  height,
  isNarrow,
}: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { now, limit, batch, missed, held = [], sweptTotals } = state;
  const isFew = state.size === 'few';
  const members = keys.sortedSet(MAIL.delayed);
  const wait = keys.list(MAIL.wait);
  const removed = wait.length + held.length;
  const total = removed + members.length;
  const due = members.filter(({ score }) => score <= dueBound(now)).length;
  const start = sweptTotals.at(-1) ?? 0;
  const reachable = Math.max(due - missed.length, batch.length);

  const delayed = (isFew ? FEW : []).map(({ id, due: time }): DelayedJob => {
    const status = wait.includes(id) ? 'gone' : held.includes(id) ? 'held' : 'delayed';
    const isMissed = missed.includes(id);
    const text = status !== 'delayed' ? '' : time <= now ? 'due' : isNarrow ? 'later' : 'not due';
    return {
      member: id,
      due: time,
      time: isMissed
        ? { text: isNarrow ? 'miss' : 'missed', tone: 'lost' }
        : { text, tone: time <= now ? 'due' : 'muted' },
      state: isMissed ? 'late' : time <= now ? 'ready' : 'waiting',
      status,
    };
  });

  function drawLimit({ slots, header, top, underside, list }: PromotionMeasures): ReactNode {
    const x = scaleLinear([0, total], slots.range());
    const step = isFew ? 1 : Math.min(LARGE_STEP, reachable);
    return (
      <>
        <Path
          d={`M${x(start) + 2},${top + 2}V${top - 6}H${x(start + batch.length) - 2}V${top + 2}`}
          tone="ink"
          weight={2}
          instant
        />
        {removed === start && (
          <Trace>
            {(isFew ? batch.map((_, index) => index + 0.5) : [batch.length / 2]).map((offset) => (
              <Trail
                key={offset}
                points={[underside + 4, list.floor - 22].map((y) => ({ x: x(start + offset), y }))}
                tone="due"
                dashed
              />
            ))}
          </Trace>
        )}
        <Handle
          label="Batch size"
          text={`LIMIT ${limit}`}
          y={header - 15}
          width={limit < 10 ? 100 : 124}
          height={26}
          lineTo={top - 6}
          value={batch.length}
          min={step}
          step={step}
          max={Math.min(reachable, promotionSweep.actions.limit.params[0].max)}
          scale={scaleLinear([0, 1], [x(start) - 2, x(start + 1) - 2])}
          onChange={(value) => act('limit', value)}
        >
          LIMIT {limit}
        </Handle>
      </>
    );
  }

  const left = `${due.toLocaleString('en-GB')} ${wait.length > 0 ? 'still due' : 'due'}`;
  return (
    <>
      <PromotionScene
        now={now}
        names={{ delayed: 'Delayed set', list: [isFew ? 'wait list' : `wait list: ${count(wait.length, 'job')}`] }}
        delayed={delayed}
        list={isFew ? wait.toReversed().map((member) => ({ member, state: 'ready' })) : []}
        height={height - CLIENTS_HEIGHT}
        verdict={state.held ? undefined : { text: due > 0 ? left : 'None due', tone: 'due' }}
      >
        {(measures) => (
          <>
            {!isFew && <Backlog pushed={wait.length} {...{ removed, due, total, measures }} />}
            {batch.length > 0 && drawLimit(measures)}
          </>
        )}
      </PromotionScene>
      <Clients state={state} total={total} movable={removed + due - missed.length} />
      <KeyList
        name={MAIL.delayed}
        label="The earliest delayed jobs"
        members={members.slice(0, LISTED)}
        marks={(_, rank) => ({ head: rank === 0, due: rank < due })}
        describe={({ member }) => (missed.includes(member) ? 'missed by the bound' : undefined)}
      />
      <KeyList
        name={MAIL.wait}
        label="The next jobs on the wait list"
        members={wait.slice(-LISTED)}
        marks={(name) => ({ head: name === wait.at(-1) })}
      />
    </>
  );
}
