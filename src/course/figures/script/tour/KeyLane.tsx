import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { Item, Job, KeyList, Label, Lane, useStage, type JobState, type Tone } from '#ui/drawing/index.ts';
import type { Card } from '#ui/keys/cards.ts';
import { keyOf, type Walkthrough } from '../walkthrough.ts';
import type { Stop } from './build-tour.ts';
import { cardsOf } from './cards.ts';
import { NowLine, nowLineWidth, Padlock } from './LaneMarks.tsx';
import type { LaneName } from './stop.ts';

/** The space to the right of a lane, in px, for the wire from the script. */
export const WIRE_GUTTER = 22;
const GAP = 10;
const CARD_HEIGHT = 40;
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
  readonly height: number;
}

/** One key at a stop. What the line wrote or read is marked, and what it removed stays as an outline. */
export function KeyLane({ walkthrough, lane, keys, stop, y, height }: KeyLaneProps): ReactNode {
  const { width: stageWidth, isNarrow } = useStage();
  const width = stageWidth - WIRE_GUTTER;
  const key = keyOf(walkthrough, lane);
  const isTouched = stop.touched.includes(key);
  const isField = lane === 'pc' || lane === 'hash';
  const [before = [], after = []] = [stop.before, keys].map((view) =>
    cardsOf(view, key, lane, walkthrough.tour, isNarrow),
  );
  const removed = before.filter((old) => isTouched && !after.some(({ member }) => member === old.member));
  const isMarked = ({ member, name, detail }: Card): boolean =>
    isTouched && (stop.mentioned.includes(member) || !before.some((old) => old.name === name && old.detail === detail));
  const cards = [...after];
  for (const card of removed) cards.splice(before.indexOf(card), 0, card);

  // If the cards do not all fit, show the part of the key that changed.
  const [left, nameHeight, padding] = isNarrow ? [GAP, 20, 10] : [128, 0, 24];
  const pitch = Math.max(70, ...cards.map((card) => textWidth(card) + padding)) + GAP;
  const room = width - left;
  const capacity = cards.length * pitch <= room ? cards.length : Math.floor((room - 2 * OVERFLOW_WIDTH) / pitch);
  const first = Math.max(cards.findIndex((card) => isMarked(card) || removed.includes(card)) - capacity + 1, 0);
  const start = left + (first > 0 ? OVERFLOW_WIDTH : 0);
  const hiddenAfter = cards.length - first - capacity;
  const top = y + (height + nameHeight - CARD_HEIGHT) / 2;
  const nowWidth = stop.dueBound === undefined ? 0 : nowLineWidth(stop.dueBound);
  const dueBound = lane === 'delayed' && cards.length * pitch + nowWidth <= room ? stop.dueBound : undefined;
  const dueCount =
    dueBound === undefined ? Infinity : keys.sortedSet(key).filter(({ score }) => score <= dueBound).length;

  function draw(member: string): ReactNode {
    const index = cards.findIndex((card) => card.member === member);
    if (index < first || index >= first + capacity) return null;
    const card = cards[index]!;
    const isRemoved = removed.includes(card);
    const x = start + (index - first) * pitch + (index >= dueCount ? nowWidth : 0);
    const box = { x, y: top, width: pitch - GAP, height: CARD_HEIGHT };
    const detail = isRemoved ? 'removed' : card.detail;
    if (isField) {
      return (
        <Item key={member} className={isMarked(card) ? 'tour-field is-marked' : 'tour-field'} {...box}>
          <b>{card.name}</b> {detail}
        </Item>
      );
    }
    // An outline gives up the job's id if the job is drawn elsewhere: in the script, or in the key that it moved to.
    const id = isRemoved && (stop.held.includes(member) || stop.touched.length > 1) ? `${member} removed` : member;
    const isDue = stop.dueBound !== undefined && lane === 'delayed' && card.score! <= stop.dueBound;
    const state: JobState = isRemoved ? 'absent' : lane === 'active' ? 'running' : isDue ? 'due' : 'waiting';
    return (
      <Job key={member} {...{ id, detail, state }} name={card.name} isMarked={!isRemoved && isMarked(card)} {...box} />
    );
  }

  return (
    <>
      <Lane x={0} {...{ y, width, height }} outlined={isTouched} tone={isTouched && stop.hasFailed ? 'lost' : 'ink'} />
      <Item x={10} y={top + 2 - 1.3 * nameHeight} className="tour-key" tone={TONES[lane] ?? 'ink'}>
        <b>
          <code>{lane === 'hash' ? walkthrough.job : lane}</code>
        </b>{' '}
        <span>{ROLES[lane]}</span>
      </Item>
      {isField ? (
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
