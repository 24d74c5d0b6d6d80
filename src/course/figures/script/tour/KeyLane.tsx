import type { KeyView } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import {
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Slot,
  useStage,
  Worker,
  type JobState,
  type Tone,
} from '#ui/drawing/index.ts';
import type { Card } from '#ui/keys/cards.ts';
import { keyOf, type Walkthrough } from '../walkthrough.ts';
import type { Stop } from './build-tour.ts';
import { cardsOf } from './cards.ts';
import { NowLine, nowLineWidth, Padlock } from './LaneMarks.tsx';
import type { LaneName } from './stop.ts';
import { gutterOf } from './Trails.tsx';

const GAP = 8;
const FACE_WIDTH = 58;
const CARD_HEIGHT = 38;
const OVERFLOW_WIDTH = 28;
/** How far the cards are below the middle of their lane, to make room for its name. */
export const CARD_DROP = 10;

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
  /** Whether the script has looked for a job here and found none. */
  readonly wasChecked: boolean;
  readonly y: number;
  readonly height: number;
}

/** One key at a stop. What the line wrote or read is marked, and what it removed stays as an outline. */
export function KeyLane({ walkthrough, lane, keys, stop, wasChecked, y, height }: KeyLaneProps): ReactNode {
  const { width: stageWidth, isNarrow } = useStage();
  const gutter = gutterOf(stageWidth);
  const area = { x: gutter, y, width: stageWidth - gutter, height };
  const key = keyOf(walkthrough, lane);
  const isTouched = stop.touched.includes(key);
  const isField = lane === 'pc' || lane === 'hash';
  const departures = stop.moves.filter(({ from }) => from === key);
  const hasMoved = (member: string): boolean => departures.some(({ job }) => job === member);
  const [original = [], before = [], after = []] = [departures[0]?.before ?? stop.before, stop.before, keys].map(
    (view) => cardsOf(view, key, lane, walkthrough.tour, isNarrow),
  );
  const removed = original.filter(
    (old) => (isTouched || hasMoved(old.member)) && !after.some(({ member }) => member === old.member),
  );
  const isMarked = ({ member, name, detail }: Card): boolean =>
    isTouched && (stop.mentioned.includes(member) || !before.some((old) => old.name === name && old.detail === detail));
  const cards = [...after];
  for (const card of removed) cards.splice(original.indexOf(card), 0, card);

  // If the cards do not all fit, show the part of the key that changed.
  const left = gutter + GAP + (lane === 'active' ? FACE_WIDTH : 0);
  const pitch = Math.max(66, ...cards.map((card) => textWidth(card) + (isNarrow ? 10 : 36))) + GAP;
  const room = stageWidth - left;
  const capacity =
    cards.length * pitch <= room ? cards.length : Math.max(Math.floor((room - 2 * OVERFLOW_WIDTH) / pitch), 1);
  const focus = cards.find((card) => !removed.includes(card) && isMarked(card)) ?? removed[0];
  const first = focus ? Math.max(cards.indexOf(focus) - capacity + 1, 0) : 0;
  const start = left + (first > 0 ? OVERFLOW_WIDTH : 0);
  const hiddenAfter = cards.length - first - capacity;
  const top = y + (height - CARD_HEIGHT) / 2 + CARD_DROP;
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
    const detail = isRemoved ? (hasMoved(member) ? 'moved' : 'removed') : card.detail;
    if (isField) {
      return (
        <Item key={member} className={isMarked(card) ? 'tour-field is-marked' : 'tour-field'} {...box}>
          <b>{card.name}</b> {detail}
        </Item>
      );
    }
    // An outline gives up the job's id if the job is drawn elsewhere: in the script, or in the key that it moved to.
    const id = isRemoved && hasMoved(member) ? `${member} removed` : member;
    const isDue = stop.dueBound !== undefined && lane === 'delayed' && card.score! <= stop.dueBound;
    const state: JobState = isRemoved ? 'absent' : lane === 'active' ? 'running' : isDue ? 'due' : 'waiting';
    return (
      <Job key={member} {...{ id, detail, state }} name={card.name} isMarked={!isRemoved && isMarked(card)} {...box} />
    );
  }

  return (
    <>
      {lane === 'active' ? <Worker name="" mood={after.length > 0 ? 'busy' : 'awake'} {...area} /> : <Lane {...area} />}
      {isTouched && <Lane {...area} outlined tone={stop.hasFailed ? 'lost' : 'ink'} />}
      <Item x={left} y={top - 23} className="tour-key" tone={TONES[lane] ?? 'ink'}>
        <b>
          <code>{lane === 'hash' ? walkthrough.job : lane}</code>
        </b>{' '}
        {wasChecked ? (
          <b data-tone="ink">{lane === 'delayed' ? 'had nothing due' : 'was empty'}</b>
        ) : (
          <span>{ROLES[lane]}</span>
        )}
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
        <Slot x={left + (dueBound === undefined ? 0 : nowWidth)} y={top} width={pitch - GAP} height={CARD_HEIGHT} />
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
