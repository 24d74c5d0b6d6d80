import type { Frame } from '#engine/replay/index.ts';
import { Dot, Item, Job, KeyList, Label, Lane, useStage, type Rect } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { EVENTS, KEYS, packed, type Event, type Packing } from './events.ts';
import { gapsOf, orderOf } from './order.ts';
import { questionOf } from './questions.ts';
import { Range } from './Range.tsx';
import { isRight, type Answer, type AskedState } from './scenario.ts';
import './wrong-mark.css';

export const TILE_HEIGHT = 44;
const MARGIN = 3;
/** A field's colour says whether it is stored in the score or in the member. */
const TONES = { score: 'due', member: 'arrival' } as const;
const TITLES = {
  score: { part: 'score', fields: 'user and time', more: ', sorted as the number user × 2³² + time' },
  member: { part: 'member', fields: 'user and time', more: ', sorted as text' },
  hybrid: { part: 'score', fields: 'user', more: '' },
} as const;

/** The position of the gap that has this many members before it. */
export const gapX = (gap: number, width: number): number => MARGIN + (gap * (width - 2 * MARGIN)) / EVENTS.length;

interface PackedSetProps {
  readonly frame: Frame<AskedState>;
  readonly packing: Packing;
  /** Whether handles name the ends of the range, instead of labels. */
  readonly hasHandles: boolean;
  readonly y: number;
  readonly height: number;
  /** The top of the members. */
  readonly tiles: number;
}

/** One set in its own order, with the range that the query reads. Returned members are filled. */
export function PackedSet({
  frame: { keys, state },
  packing,
  hasHandles,
  y,
  height,
  tiles,
}: PackedSetProps): ReactNode {
  const { width, isNarrow } = useStage();
  const question = questionOf(state);
  const { command, ends = question.ends } = question.attempts[packing];
  const answer = state.answers[packing];
  const title = TITLES[packing];
  const gaps = answer && gapsOf(command, packing);
  const tone = !answer ? 'muted' : isRight(answer) ? 'success' : 'lost';
  const events = orderOf(packing);
  const members = events.map((event) => packed(event, packing)[1]);
  const stored = keys.sortedSet(KEYS[packing]);
  const padding = isNarrow ? (width < 320 ? 2.5 : 4) : 8;
  const tile = (rank: number): Rect => ({
    x: gapX(rank, width) + padding,
    y: tiles,
    width: gapX(1, width) - MARGIN - 2 * padding,
    height: TILE_HEIGHT,
  });

  function drawEvent(rank: number, isPopped = false): ReactNode {
    const event = events[rank]!;
    const isReturned = answer?.returned.includes(members[rank]!);
    const isWrong = isReturned !== answer?.wanted.includes(members[rank]!);
    const [name, rest] = sortKey(event, packing, isNarrow);
    const box = tile(rank);
    const detail = state.id === 'names' ? (isNarrow ? `${event.name.slice(0, 2)}…` : event.name) : rest;
    const look = isReturned ? 'filled' : isPopped ? 'crossed' : isWrong ? 'ghost' : undefined;
    const half = { ...box, height: box.height / 2 };
    return (
      <>
        {packing === 'hybrid' ? (
          <>
            <Job name={name} tone={TONES.score} look={look} {...half} />
            <Job
              id={`member:${event.name}`}
              name=""
              detail={detail}
              tone={TONES.member}
              look={look}
              {...half}
              y={box.y + half.height}
            />
          </>
        ) : (
          <Job name={name} detail={detail} tone={TONES[packing]} look={look} {...box} />
        )}
        {isWrong && (
          <Item className="wrong-mark" x={box.x + box.width / 2} y={box.y - 5} instant>
            <Dot x={0} y={0} radius={9} tone="lost" instant>
              ✗
            </Dot>
          </Item>
        )}
      </>
    );
  }

  return (
    <>
      <Lane x={0} y={y} width={width} height={height} tone={tone === 'lost' ? tone : 'muted'} />
      <Label x={10} y={y + 6} tone={TONES[title.part]}>
        <b>{title.part}:</b> {title.fields}
        {!isNarrow && title.more}
      </Label>
      {packing === 'hybrid' && (
        <Label x={88} y={y + 6} tone={TONES.member}>
          <b>member:</b> time
        </Label>
      )}
      {answer && (
        <Label x={width - 10} y={y + 6} anchor="end" tone={tone} strong>
          {verdict(answer)}
        </Label>
      )}
      {gaps && ends && (
        <Range
          from={gapX(gaps[0], width)}
          to={gapX(gaps[1], width)}
          y={tiles}
          height={TILE_HEIGHT}
          isBackwards={packing === 'member' && ends[1] < ends[0]}
          names={hasHandles ? undefined : ends.map((end) => (packing === 'member' ? `“${end}”` : end))}
        />
      )}
      <KeyList name={KEYS[packing]} members={stored}>
        {({ member }) => drawEvent(members.indexOf(member))}
      </KeyList>
      {members.map(
        (name, rank) =>
          !stored.some(({ member }) => member === name) && <Fragment key={name}>{drawEvent(rank, true)}</Fragment>,
      )}
    </>
  );
}

/** The part of an event that its set sorts by first, and the part that breaks ties. */
function sortKey({ user, at }: Event, packing: Packing, isShort: boolean): readonly [string, string] {
  const time = clockTime(at * 1000).slice(0, 'hh:mm'.length);
  if (packing === 'member') return [isShort ? `${user}:` : `user:${user}:`, time];
  return [isShort ? String(user) : `user ${user}`, time];
}

function verdict(answer: Answer): string {
  const { returned, wanted } = answer;
  if (isRight(answer)) return `✓ finds ${wanted.length}`;
  const missed = wanted.filter((member) => !returned.includes(member)).length;
  return missed > 0 ? `✗ misses ${missed}` : `✗ ${returned.length - wanted.length} too many`;
}
