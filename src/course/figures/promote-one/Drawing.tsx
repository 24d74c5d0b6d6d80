import { MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, Dot, Job, KeyList, Label, Lane, Result, Slot, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration } from '#lib/time.ts';
import { dueIn, ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { DELAYED, priorityText, RANKED, runOrder } from '../shared/scenarios/delayed-jobs.ts';
import type { PromoteActions, PromoteState } from './scenario.ts';

const QUEUE_TOP = 70;
const HEADER = 26;
const GAP = 6;

const rowOf = (name: string): number => DELAYED.findIndex(({ id }) => id === name);

function priorityDetail(name: string): ReactNode {
  const priority = name === RANKED.id ? RANKED.tier : (DELAYED[rowOf(name)]?.priority ?? 0);
  return <span data-tone={priority > 0 ? 'priority' : undefined}>{priorityText(priority)}</span>;
}

/** A promoted job crosses from the delayed set to its position in the one line that leads to the worker. */
export function Drawing({ frame, act, width, height }: DrawingProps<PromoteState, PromoteActions>): ReactNode {
  const { keys, state } = frame;
  const order = runOrder(keys);
  const wait = keys.list(MAIL.wait);
  const latest = state.promoted.at(-1);

  const margin = Math.max((width - 600) / 2, 0);
  const delayed = { x: margin, y: 0, width: Math.min(width * 0.35, 170), height };
  const slot = (row: number): Rect => ({ x: margin + 10, y: 36 + 88 * row, width: delayed.width - 20, height: 50 });
  const queueWidth = Math.min(width * 0.53, 250);
  const queue = { x: width - margin - queueWidth, width: queueWidth };
  const lineX = queue.x + queue.width * 0.81;
  const pitch = Math.min((height - QUEUE_TOP - GAP - 2 * HEADER) / order.length, 70);
  const priorityTop = QUEUE_TOP + HEADER + wait.length * pitch + GAP;
  function card(name: string): Rect {
    const rank = order.indexOf(name);
    const y = QUEUE_TOP + HEADER + rank * pitch + (rank < wait.length ? 0 : GAP + HEADER);
    const cardHeight = Math.min(pitch - 7, 50);
    return { x: queue.x + 9, y: y + (pitch - cardHeight) / 2 - 1, width: queue.width * 0.55, height: cardHeight };
  }
  const drawReady = (name: string): ReactNode => (
    <Job name={name} detail={priorityDetail(name)} isMarked={name === latest} {...card(name)} />
  );

  return (
    <>
      <Lane {...delayed} outlined tone="due" label="Delayed" />
      <Worker {...queue} y={0} height={56} status={`next: ${order[0]}`} />
      <Lane {...queue} y={QUEUE_TOP} height={priorityTop - GAP - QUEUE_TOP} outlined label="Wait list (first)" />
      <Lane {...queue} y={priorityTop} height={height - priorityTop} outlined tone="priority" label="Prioritized set" />
      {DELAYED.map(({ id, due }, row) => {
        const isReady = order.includes(id);
        const isRefused = id === state.refused;
        const below = anchor(slot(row), 'bottom', 3);
        return (
          <Fragment key={id}>
            <Slot {...slot(row)} tone={isRefused ? 'lost' : undefined} />
            {isRefused && (
              <Label x={below.x} y={slot(row).y + 16} anchor="middle" tone="lost" strong>
                ✗ not here
              </Label>
            )}
            <Label {...below} anchor="middle" tone={isRefused ? 'lost' : 'due'} strong={isReady}>
              {isRefused ? 'error −3' : isReady ? `${formatDuration(due - OPENS)} early` : dueIn(due - OPENS)}
            </Label>
            {isReady && (
              <Arrow
                from={anchor(slot(row), 'right')}
                to={anchor(card(id), 'left', 5)}
                curve="horizontal"
                tone={isRefused ? 'muted' : 'ink'}
                dashed={isRefused}
              />
            )}
          </Fragment>
        );
      })}
      <Arrow
        from={{ x: lineX, y: anchor(card(order.at(-1)!), 'centre').y }}
        to={{ x: lineX, y: 57 }}
        tone="ink"
        weight={3}
      />
      {order.map((name, rank) => {
        const { y } = anchor(card(name), 'centre');
        return name === latest ? (
          <Result key={name} x={lineX} y={y - 14} anchor="middle" backdrop>
            {ordinal(rank + 1)}
          </Result>
        ) : (
          <Dot key={name} x={lineX} y={y} radius={17} hollow>
            {ordinal(rank + 1)}
          </Dot>
        );
      })}
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)}>
        {({ member }) => (
          <Job
            name={member}
            detail={priorityDetail(member)}
            press={{ label: `Promote ${member} now`, onPress: () => act('promote', member) }}
            {...slot(rowOf(member))}
          />
        )}
      </KeyList>
      <KeyList name={MAIL.wait} members={wait} marks={(name) => ({ head: name === order[0] })}>
        {drawReady}
      </KeyList>
      <KeyList name={MAIL.prioritized} members={keys.sortedSet(MAIL.prioritized)}>
        {({ member }) => drawReady(member)}
      </KeyList>
    </>
  );
}
