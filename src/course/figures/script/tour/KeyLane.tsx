import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { Item, Job, KeyList, Label, useStage, type Tone } from '#ui/drawing/index.ts';
import type { Card } from '#ui/keys/cards.ts';
import { keyOf, type Walkthrough } from '../walkthrough.ts';
import type { Stop } from './build-tour.ts';
import { cardsOf, startingTone } from './cards.ts';
import { NowLine, nowLineWidth, Padlock } from './LaneMarks.tsx';
import type { LaneName } from './stop.ts';

/** In px, including the gap above a lane. */
export const LANE_PITCH = { wide: 56, narrow: 74 } as const;
const GAP = 6;
const OVERFLOW_WIDTH = 28;

const ROLES: Readonly<Record<LaneName, string>> = {
  delayed: 'by due time',
  wait: 'next job first',
  prioritized: 'by priority',
  active: 'with a worker',
  repeat: 'schedulers',
  marker: 'wakes workers',
  pc: 'arrival counter',
  hash: 'hash fields',
};

const TONES: Readonly<Partial<Record<LaneName, Tone>>> = { delayed: 'due', prioritized: 'priority', pc: 'arrival' };

/** An estimate in px, because the server cannot measure text. Digits are wider than average. */
function textWidth({ name, detail = '' }: Card): number {
  return Math.ceil(Math.max(8.4 * name.length, 5.2 * detail.length + 2.6 * detail.replaceAll(/\D/g, '').length));
}

interface KeyLaneProps {
  readonly walkthrough: Walkthrough;
  readonly lane: LaneName;
  readonly keys: KeyView;
  readonly stop: Stop;
  readonly y: number;
}

/** One key at a stop. What the line wrote or read is filled, and what it removed stays as a ghost. */
export function KeyLane({ walkthrough, lane, keys, stop, y }: KeyLaneProps): ReactNode {
  const { width, isNarrow } = useStage();
  const key = keyOf(walkthrough, lane);
  const tone = TONES[lane] ?? 'ink';
  const isTouched = stop.touched.includes(key);
  const { hashFields = [] } = walkthrough.tour;
  const before = cardsOf(stop.before, key, lane, hashFields, isNarrow);
  const after = cardsOf(keys, key, lane, hashFields, isNarrow);
  const removed = before.filter((old) => isTouched && !after.some(({ member }) => member === old.member));
  const isFilled = ({ member, name, detail }: Card): boolean =>
    isTouched && (stop.mentioned.includes(member) || !before.some((old) => old.name === name && old.detail === detail));
  const cards = [...after];
  for (const card of removed) cards.splice(before.indexOf(card), 0, card);

  // If the cards do not all fit, show the part of the key that changed.
  const left = isNarrow ? GAP : 124;
  const pitch = Math.max(80, ...cards.map(textWidth).map((text) => text + (isNarrow ? 14 : 24))) + GAP;
  const room = width - left;
  const capacity = cards.length * pitch <= room ? cards.length : Math.floor((room - 2 * OVERFLOW_WIDTH) / pitch);
  const first = Math.max(cards.findIndex((card) => isFilled(card) || removed.includes(card)) - capacity + 1, 0);
  const start = left + (first > 0 ? OVERFLOW_WIDTH : 0);
  const hiddenAfter = cards.length - first - capacity;
  const top = y + (isNarrow ? 24 : 5);
  const nowWidth = stop.dueBound === undefined ? 0 : nowLineWidth(stop.dueBound);
  const dueBound = lane === 'delayed' && cards.length * pitch + nowWidth <= room ? stop.dueBound : undefined;
  const dueCount =
    dueBound === undefined ? Infinity : keys.sortedSet(key).filter(({ score }) => score <= dueBound).length;

  function draw(member: string): ReactNode {
    const index = cards.findIndex((card) => card.member === member);
    if (index < first || index >= first + capacity) return null;
    const card = cards[index]!;
    const isRemoved = removed.includes(card);
    // A ghost gives up the job's id if the job is drawn elsewhere: in the script, or in the key that it moved to.
    const id = isRemoved && (stop.held.includes(member) || stop.touched.length > 1) ? `${member} ghost` : member;
    return (
      <Job
        key={member}
        id={id}
        name={card.name}
        detail={isRemoved ? 'removed' : card.detail}
        tone={card.tone ?? startingTone(stop.start, member)}
        look={isRemoved ? 'ghost' : isFilled(card) ? 'filled' : undefined}
        x={start + (index - first) * pitch + (index >= dueCount ? nowWidth : 0)}
        y={top}
        width={pitch - GAP}
        height={40}
      />
    );
  }

  return (
    <>
      <Item
        className={isTouched ? 'band tour-touched' : 'band'}
        x={0}
        y={y}
        width={width}
        height={LANE_PITCH[isNarrow ? 'narrow' : 'wide'] - GAP}
        tone={isTouched && stop.hasFailed ? 'lost' : tone}
      />
      <Item x={10} y={y + (isNarrow ? 3 : 7)} className="tour-key" tone={tone}>
        <b>
          <code>{lane === 'hash' ? walkthrough.job : lane}</code>
        </b>{' '}
        <span>{ROLES[lane]}</span>
      </Item>
      {lane === 'pc' || lane === 'hash' ? (
        after.map(({ member }) => draw(member))
      ) : (
        <KeyList name={key} members={[...keys.sortedSet(key), ...keys.list(key)]}>
          {(entry) => draw(typeof entry === 'string' ? entry : entry.member)}
        </KeyList>
      )}
      {removed.map(({ member }) => draw(member))}
      {dueBound !== undefined && <NowLine x={start + dueCount * pitch} y={top} dueBound={dueBound} />}
      {lane === 'active' && stop.lockMs !== undefined && (
        <Padlock x={start + cards.length * pitch} y={top} ms={stop.lockMs} />
      )}
      {cards.length === 0 && (
        <Label x={left + 4 + (dueBound === undefined ? 0 : nowWidth)} y={top + 11}>
          empty
        </Label>
      )}
      {first > 0 && (
        <Label x={left + 2} y={top + 11}>
          +{first}
        </Label>
      )}
      {hiddenAfter > 0 && (
        <Label x={start + capacity * pitch} y={top + 11}>
          +{hiddenAfter}
        </Label>
      )}
    </>
  );
}
