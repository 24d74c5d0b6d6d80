import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Arrow, Item, Job, KeyList, Label, Slot, Worker, type JobProps, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Fold, foldedColumn } from '../shared/drawings/FoldedRow.tsx';
import '../shared/drawings/key-outline.css';
import { layOut, type Source } from './layout.ts';
import type { WaitFirstActions, WaitFirstState } from './scenario.ts';
import './zpopmin-head.css';

export function Drawing({ frame, act, ...stage }: DrawingProps<WaitFirstState, WaitFirstActions>): ReactNode {
  const { isNarrow } = stage;
  const { wait, set, worker, workerSlot, workerCapacity, capacity, gate, gateLabel } = layOut(stage);
  const waiting = frame.keys.list(MAIL.wait);
  const prioritized = frame.keys.sortedSet(MAIL.prioritized);
  const taken = frame.keys.list(MAIL.active);
  const isShut = waiting.length > 0;

  function card(name: string, box: Rect, props: Pick<JobProps, 'badge' | 'look'>): ReactNode {
    const priority = frame.state.priorities[name];
    return (
      <Job
        name={name}
        detail={priority ? `priority ${priority}` : 'no priority'}
        tone={priority ? 'priority' : 'ink'}
        {...box}
        {...props}
      />
    );
  }

  function queued(name: string, { slot }: Source, index: number, length: number, isServed: boolean): ReactNode {
    const column = foldedColumn(index, length, capacity);
    return column !== undefined && card(name, slot(column), { badge: isServed && index === 0 ? 'next' : undefined });
  }

  function container({ box, slot }: Source, title: string, priority: number, length: number): ReactNode {
    const tone = priority ? 'priority' : 'ink';
    return (
      <>
        <Item {...box} className="key-outline" tone={tone} />
        <Label x={box.x + 12} y={box.y + 8} tone={tone} strong>
          {title}
        </Label>
        <Item x={box.x + box.width - 120} y={box.y + 7} width={112} height={isNarrow ? 44 : 34}>
          <Button
            aria-label={priority ? `Add priority ${priority} job` : 'Add a job with no priority'}
            onClick={() => act('add', priority)}
          >
            {priority ? `Add priority ${priority}` : 'Add a job'}
          </Button>
        </Item>
        {length === 0 && (
          <Label x={slot(0).x + 4} y={slot(0).y + 12}>
            empty
          </Label>
        )}
        <Fold length={length} capacity={capacity} slot={slot} />
      </>
    );
  }

  return (
    <>
      <Worker {...worker} />
      {taken.length === 0 && <Slot {...workerSlot(0)} />}
      {container(wait, 'First: the wait list', 0, waiting.length)}
      {container(set, 'Then: the sorted set', 1, prioritized.length)}
      <Label x={set.box.x + 12} y={set.box.y + 26}>
        counter: {frame.keys.string(MAIL.pc) ?? 'deleted'}
      </Label>

      <Arrow {...wait.route} tone={isShut ? 'ink' : 'muted'} weight={isShut ? 3 : 1.5} dashed={!isShut} />
      <Arrow {...set.route} tone={isShut ? 'muted' : 'priority'} weight={isShut ? 1.5 : 3} dashed={isShut} />
      <Item {...gate} className={`gate ${isNarrow ? 'is-level' : ''} ${isShut ? '' : 'is-open'}`} instant />
      <Label {...gateLabel} tone="ink">
        <b>{isShut ? 'Closed' : 'Open'}</b>
        <br />
        {isShut ? 'until the wait list is empty' : 'while the wait list is empty'}
      </Label>

      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })}>
        {/* The wait list is served from its right-hand end. */}
        {(member, index) => queued(member, wait, waiting.length - 1 - index, waiting.length, true)}
      </KeyList>
      <KeyList name={MAIL.prioritized} members={prioritized} marks={(_, rank) => ({ head: !isShut && rank === 0 })}>
        {({ member }, rank) => queued(member, set, rank, prioritized.length, !isShut)}
      </KeyList>
      <KeyList
        name={MAIL.active}
        label="Taken by the worker, newest first"
        members={taken}
        marks={() => ({ claimed: true })}
      >
        {(member, age) => {
          const shown = Math.min(taken.length, workerCapacity);
          return age < shown && card(member, workerSlot(shown - 1 - age), { look: age === 0 ? 'filled' : undefined });
        }}
      </KeyList>
    </>
  );
}
