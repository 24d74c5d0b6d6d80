import { MAIL } from '#emq/keys.ts';
import { dueBound, fireTime } from '#emq/scores.ts';
import { Arrow, DragInput, Item, Job, KeyList, Label, Lane, Line, Path, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, roughly } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import './limit.css';
import { promotionSweep, type SweepActions, type SweepState } from './scenario.ts';

export const HEIGHT = 392;
const ROWS = { top: 48, bottom: HEIGHT - 15 };
const GUTTER = 30;
/** How many members of each key are listed, starting with the next to leave. */
const LISTED = { delayed: 7, wait: 4 };
const DOTS_PER_ROW = 50;

function dueText(msUntilDue: number): string {
  if (msUntilDue === 0) return 'due now';
  return msUntilDue > 0 ? `in ${roughly(msUntilDue)}` : `${roughly(-msUntilDue)} late`;
}

/** Every job keeps its row, so a sweep moves it straight across. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { now, limit, batch, missed, sweptTotals } = state;
  const hasCards = state.size === 'few';
  const delayed = keys.sortedSet(MAIL.delayed);
  const wait = keys.list(MAIL.wait);
  const swept = wait.length;
  const total = swept + delayed.length;
  const due = delayed.filter(({ score }) => score <= dueBound(now)).length;
  const y = scaleLinear([0, total], [ROWS.top, ROWS.bottom]);
  const gap = width * 0.29;
  const laneWidth = (width - GUTTER - gap) / 2;
  const gapLeft = GUTTER + laneWidth;
  const waitLeft = gapLeft + gap;
  const inset = isNarrow ? 4 : 16;
  const cell = (left: number, row: number): Rect => ({
    x: left + inset,
    y: y(row) + 3,
    width: laneWidth - 2 * inset,
    height: y(1) - y(0) - 6,
  });
  const dots = (left: number, from: number, to: number): string =>
    range(from, to)
      .map((index) => {
        const column = index % DOTS_PER_ROW;
        return `M${(left + inset + ((laneWidth - 2 * inset) * (column + 0.5)) / DOTS_PER_ROW).toFixed(1)},${y(index - column + DOTS_PER_ROW / 2).toFixed(1)}h0`;
      })
      .join('');
  const waitingCard = (name: string): ReactNode => {
    const row = swept - 1 - wait.indexOf(name);
    const sweep = sweptTotals.findIndex((sum) => row < sum);
    return (
      hasCards && (
        <Job
          key={name}
          id={name}
          name={name}
          detail={`sweep ${sweep + 1}`}
          tone="success"
          order={row - (sweptTotals[sweep - 1] ?? 0)}
          {...cell(waitLeft, row)}
        />
      )
    );
  };
  const reach = Math.min(limit, delayed.length);
  const batchMiddle = y(swept + batch.length / 2);
  const pillWidth = Math.min(104, gap + 10);
  const step = hasCards ? 1 : Math.min(DOTS_PER_ROW, delayed.length);
  return (
    <>
      <Lane x={GUTTER} y={0} width={laneWidth} height={HEIGHT} tone="due" label="Delayed" />
      <Label x={GUTTER + 10} y={24}>
        {due} due
      </Label>
      <Lane x={waitLeft} y={0} width={laneWidth} height={HEIGHT} label="Wait list" />
      <Label x={waitLeft + 10} y={24}>
        {swept} ready
      </Label>
      <Line from={{ x: GUTTER, y: y(swept + due) }} to={{ x: gapLeft, y: y(swept + due) }} tone="ink" weight={2} />
      <Label x={0} y={y(swept + due) - 10} tone="ink" strong>
        now
      </Label>
      {hasCards ? (
        <>
          {wait.toReversed().map((name, row) => (
            <Job key={name} name={name} detail="moved" look="ghost" tone="muted" order={3} {...cell(GUTTER, row)} />
          ))}
          {batch.map((name, index) => (
            <Slot key={name} {...cell(waitLeft, swept + index)} />
          ))}
        </>
      ) : (
        <>
          <Path d={dots(GUTTER, swept, swept + due)} tone="due" weight={laneWidth / 70} instant />
          <Path d={dots(GUTTER, swept + due, total)} weight={laneWidth / 100} instant />
          <Path d={dots(waitLeft, 0, swept)} tone="success" weight={laneWidth / 70} instant />
          {batch.length > 0 && <Slot {...cell(waitLeft, swept)} height={y(batch.length) - y(0)} />}
        </>
      )}
      {batch.length > 0 && (
        <Arrow
          from={{ x: gapLeft + 10, y: batchMiddle }}
          to={{ x: waitLeft - 3, y: batchMiddle }}
          tone="ink"
          weight={2}
        />
      )}
      {batch.length > 0 && (
        <Label
          x={gapLeft + gap / 2 + 4}
          y={Math.min(batchMiddle - 24, y(swept + reach) - 36)}
          anchor="middle"
          tone="ink"
        >
          {isNarrow ? count(batch.length, 'job') : `moves ${count(batch.length, 'job')}`}
        </Label>
      )}
      {delayed.length > 0 && (
        <>
          <Path
            d={`M${gapLeft + 2},${y(swept)}h8V${y(swept + reach)}h-8H${gapLeft + gap / 2}`}
            tone="ink"
            weight={2}
            instant
          />
          <Item
            className="pill sweep-limit"
            x={gapLeft + (gap - pillWidth) / 2}
            y={y(swept + reach) - 15}
            width={pillWidth}
            height={30}
            instant
          >
            <b aria-hidden="true">LIMIT {limit}</b>
            <DragInput
              label="Batch size"
              text={`LIMIT ${limit}`}
              axis="y"
              value={reach}
              min={step}
              step={step}
              max={Math.min(delayed.length, promotionSweep.actions.limit.params[0].max)}
              scale={y}
              onChange={(value) => act('limit', value)}
            />
          </Item>
        </>
      )}
      <KeyList
        name={MAIL.delayed}
        label="The earliest delayed jobs"
        members={delayed.slice(0, LISTED.delayed)}
        marks={(_, rank) => ({ head: rank === 0, due: rank < due })}
      >
        {({ member, score }, rank) =>
          hasCards && (
            <Job
              name={member}
              detail={missed.includes(member) ? 'missed' : dueText(fireTime(score) - now)}
              tone={missed.includes(member) ? 'lost' : 'due'}
              look={rank < due ? 'filled' : undefined}
              {...cell(GUTTER, swept + rank)}
            />
          )
        }
      </KeyList>
      {wait.slice(0, -LISTED.wait).map(waitingCard)}
      <KeyList
        name={MAIL.wait}
        label="The next jobs on the wait list"
        members={wait.slice(-LISTED.wait)}
        marks={(name) => ({ head: name === wait.at(-1) })}
      >
        {waitingCard}
      </KeyList>
    </>
  );
}
