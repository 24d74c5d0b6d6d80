import {
  anchor,
  Arrow,
  Bar,
  Dot,
  grid,
  Handle,
  inset,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Slot,
  Worker,
  type Rect,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { Customer } from './Customer.tsx';
import { INITIAL_SCORES, KEY, SCORES, URGENT, type SmallestFirstActions, type SmallestFirstState } from './scenario.ts';

export const HEIGHT = { wide: 400, narrow: 424 };
const COUNT = Object.keys(INITIAL_SCORES).length;
const CUSTOMER_HEIGHT = 54;

const toneOf = (job: string): Tone => (job === URGENT ? 'priority' : 'muted');

export function Drawing({
  frame,
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<SmallestFirstState, SmallestFirstActions>): ReactNode {
  const jobs = frame.keys.sortedSet(KEY);
  const { taken } = frame.state;

  const top = CUSTOMER_HEIGHT + (isNarrow ? 6 : 12);
  const worker = isNarrow ? { x: 0, y: top, width, height: 74 } : { x: 0, y: top, width: 120, height: height - top };
  const set = isNarrow ? { x: 0, y: top + worker.height + 20 } : { x: worker.width + 44, y: top };
  const rows = { y: set.y + (isNarrow ? 42 : 46), height: height - set.y - (isNarrow ? 48 : 58) };
  const card = grid({ x: set.x + 10, width: 96, ...rows }, { rows: COUNT, gap: isNarrow ? 6 : 12 });
  const cell = isNarrow
    ? grid(inset(worker, 5), { columns: 3, rows: 2, gap: 4 })
    : grid({ x: 12, width: 96, ...rows }, { rows: COUNT, gap: 12 });
  // On a narrow stage, the worker's name takes the first cell.
  const slot = (rank: number): Rect => cell(isNarrow ? rank + 1 : rank);

  const pillWidth = isNarrow ? 56 : 98;
  const barX = anchor(card(0), 'right').x;
  const x = scaleLinear([SCORES.min, SCORES.max], [barX + pillWidth / 2 + 10, width - pillWidth / 2 - 8]);
  const sent = taken.findIndex(({ member }) => member === URGENT);

  return (
    <>
      <Lane {...set} width={width - set.x} height={height - set.y} label="Redis sorted set" />
      <Label x={width - 12} y={set.y + 6} anchor="end">
        {jobs.length > 0 ? 'ordered by score' : 'empty'}
      </Label>
      <Worker {...worker} />
      {jobs.length > 0 &&
        (isNarrow ? (
          <Arrow from={{ x: width / 2, y: set.y }} to={{ x: width / 2, y: set.y - 17 }} tone="ink" weight={2} />
        ) : (
          <Arrow from={anchor(card(0), 'left')} to={anchor(slot(0), 'right', 15)} tone="ink" weight={2} />
        ))}
      <KeyList name={KEY} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => (
          <>
            <Job
              name={member}
              {...card(rank)}
              tone={toneOf(member)}
              {...(rank === 0 && { look: 'filled', badge: 'next' })}
            />
            {/* The row glides to its new rank while the handle follows the pointer. */}
            <Item x={0} y={anchor(card(rank), 'centre').y} width={width} height={0}>
              {range(score + 1, SCORES.max + 1).map((notch) => (
                <Dot key={notch} x={x(notch)} y={0} radius={2} tone={toneOf(member)} instant />
              ))}
              <Bar x={barX - 3} y={-4} width={x(score) - barX} height={8} tone={toneOf(member)} instant />
              <Handle
                label={`Score of ${member}`}
                text={String(score)}
                value={score}
                {...SCORES}
                scale={x}
                y={-15}
                width={pillWidth}
                onChange={(value) => act('score', member, value)}
              >
                {isNarrow ? score : `score ${score}`}
              </Handle>
            </Item>
          </>
        )}
      </KeyList>
      {range(taken.length, COUNT).map((rank) => (
        <Fragment key={rank}>
          <Slot {...slot(rank)} />
          <Label x={anchor(slot(rank), 'centre').x} y={anchor(slot(rank), 'centre').y - 9} anchor="middle">
            runs {ordinal(rank + 1)}
          </Label>
        </Fragment>
      ))}
      {taken.map(({ member, score }, rank) => (
        <Job
          key={member}
          id={member}
          name={member}
          detail={!isNarrow && `score ${score}`}
          tone={toneOf(member)}
          {...slot(rank)}
        />
      ))}
      <Customer
        box={{ x: 0, y: 0, width, height: CUSTOMER_HEIGHT }}
        ahead={jobs.findIndex(({ member }) => member === URGENT)}
        sentFrom={sent === -1 ? undefined : slot(sent)}
      />
    </>
  );
}
