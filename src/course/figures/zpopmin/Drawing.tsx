import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { anchor, Arrow, Item, KeyList, Label, Lane, Line, Path, Slot, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { Fold, foldedColumn } from '../shared/drawings/FoldedRow.tsx';
import '../shared/drawings/key-outline.css';
import { BUTTON, layOut, PRIORITIES } from './layout.ts';
import { ScoredJob } from './ScoredJob.tsx';
import type { ZpopminActions, ZpopminState } from './scenario.ts';

export function Drawing({ frame, act, ...stage }: DrawingProps<ZpopminState, ZpopminActions>): ReactNode {
  const { width, height, isNarrow } = stage;
  const { worker, set, gutter, capacity, workerCapacity, band, slot, workerSlot } = layOut(stage);
  const jobs = frame.keys.sortedSet(MAIL.prioritized).map((job) => ({ ...job, ...unpackPrioritized(job.score) }));
  const popped = frame.keys.list(MAIL.active);
  const jobsIn = (priority: number): typeof jobs => jobs.filter(({ tier }) => tier === priority);
  const lastSlot = (priority: number): Rect => slot(priority, Math.min(jobsIn(priority).length, capacity) - 1);
  const occupied = PRIORITIES.filter((priority) => jobsIn(priority).length > 0);
  const head = slot(occupied[0] ?? 1, 0);
  // The arrow ends with a straight stretch, wherever the head is.
  const tip = isNarrow
    ? { x: anchor(head, 'top').x, y: worker.height + 3 }
    : { x: worker.width + 4, y: anchor(workerSlot(0), 'right').y };
  const tail = isNarrow ? { ...tip, y: tip.y + 12 } : { ...tip, x: tip.x + 12 };
  const stroke = { tone: jobs.length > 0 ? 'priority' : 'muted', weight: 2.5 } as const;

  return (
    <>
      <Worker {...worker} />
      {popped.length === 0 && <Slot {...workerSlot(0)} />}
      {popped.length > 1 && (
        <Label
          {...(isNarrow
            ? { x: workerSlot(1).x + 8, y: 10 }
            : { ...anchor(workerSlot(1), 'top', 24), anchor: 'middle' })}
        >
          Popped earlier
        </Label>
      )}

      <Item {...set} className="key-outline" />
      <Label
        x={isNarrow ? width - 12 : set.x + 14}
        y={set.y + (isNarrow ? 6 : 11)}
        anchor={isNarrow ? 'end' : 'start'}
        tone="ink"
        strong
      >
        One sorted set
      </Label>
      <Label
        x={isNarrow ? width / 2 : width - 14}
        y={isNarrow ? height - 24 : 11}
        anchor={isNarrow ? 'middle' : 'end'}
        tone="ink"
      >
        score = <b data-tone="priority">priority</b> × 2³² + <b data-tone="arrival">arrival</b>
      </Label>
      {PRIORITIES.map((priority) => {
        const box = band(priority);
        const right = box.x + box.width - (isNarrow ? 6 : 10);
        return (
          <Fragment key={priority}>
            <Lane {...box} />
            <Label x={right} y={box.y + (isNarrow ? 2 : 7)} anchor="end" tone="priority" strong>
              Priority {priority}
            </Label>
            <Item x={right - BUTTON} y={box.y + (isNarrow ? 25 : 36)} width={BUTTON} height={BUTTON}>
              <Button aria-label={`Add a job with priority ${priority}`} onClick={() => act('add', priority)}>
                Add
              </Button>
            </Item>
          </Fragment>
        );
      })}

      {jobs.length === 0 && <Slot {...head} />}
      {occupied.map((priority) => {
        const { x, y } = anchor(slot(priority, 0), 'centre');
        return <Path key={priority} d={`M${x},${y}H${anchor(lastSlot(priority), 'centre').x}`} weight={2} />;
      })}
      {pairs(occupied).map(([from, to]) => (
        <Path
          key={from}
          d={turn(lastSlot(from), slot(to, 0), band(to).y - gutter / 2, isNarrow ? 10 : 14)}
          weight={2}
        />
      ))}
      {PRIORITIES.map((priority) => (
        <Fold
          key={priority}
          length={jobsIn(priority).length}
          capacity={capacity}
          slot={(column) => slot(priority, column)}
        />
      ))}

      <Line
        from={isNarrow ? anchor(head, 'top') : anchor(head, 'left')}
        to={tail}
        curve={isNarrow ? 'vertical' : 'horizontal'}
        {...stroke}
      />
      <Arrow from={tail} to={tip} {...stroke} />
      <Label
        {...(isNarrow
          ? { x: anchor(head, 'top').x + 14, y: worker.height + 7 }
          : { x: (worker.width + set.x) / 2, y: workerSlot(0).y - 14, anchor: 'middle' })}
        tone="ink"
      >
        <code>ZPOPMIN</code>
      </Label>

      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {(job, rank) => {
          const row = jobsIn(job.tier);
          const column = foldedColumn(row.indexOf(job), row.length, capacity);
          if (column === undefined) return null;
          return (
            <ScoredJob
              name={job.member}
              score={job.score}
              box={slot(job.tier, column)}
              badge={rank === 0 ? 'head' : undefined}
            />
          );
        }}
      </KeyList>
      <KeyList
        name={MAIL.active}
        label="Popped by the worker, newest first"
        members={popped}
        marks={() => ({ claimed: true })}
      >
        {(member, age) =>
          age < workerCapacity && (
            <ScoredJob
              name={member}
              score={frame.state.poppedScores[member]!}
              box={workerSlot(age)}
              {...(age === 0 ? { look: 'filled', showsRawScore: !isNarrow } : { tone: 'muted' })}
            />
          )
        }
      </KeyList>
    </>
  );
}

/** The thread from the last job of one band, back along the gutter at `y`, to the first job of the next. */
function turn(last: Rect, first: Rect, y: number, reach: number): string {
  const from = anchor(last, 'right');
  const to = anchor(first, 'left');
  const [right, left] = [from.x + reach, to.x - reach];
  return [
    `M${from.x},${from.y}Q${right},${from.y} ${right},${from.y + reach}`,
    `V${y - reach}Q${right},${y} ${from.x},${y}`,
    `H${to.x}Q${left},${y} ${left},${y + reach}`,
    `V${to.y - reach}Q${left},${to.y} ${to.x},${to.y}`,
  ].join('');
}
