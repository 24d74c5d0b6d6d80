import { Tray, Verdict } from '#ui/drawing/cast/index.ts';
import { Arrow, Item, Label, Path } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { EVENTS, type Packing } from './events.ts';
import type { Row } from './layout.ts';
import { gapsOf, orderOf } from './order.ts';
import './packed-set.css';
import { timeOf, type Question } from './questions.ts';
import { isRight, type Answer } from './scenario.ts';

/** Half of the room that each character in the labels of a range's ends needs, in px. */
const REACH = 3.9;
/** Half of the width of the arrow of an empty range. */
const SPLAY = 16;
const HEADINGS = {
  score: ['Both in the score', 'user × 2³² + time', 'sorted as numbers'],
  member: ['Both in the member', 'user:id:time', 'sorted as text'],
  hybrid: ['One in each', 'score = user', 'time in the member'],
} as const;

interface HeadingProps {
  readonly packing: Packing;
  readonly row: Row;
}

export function Heading({ packing, row }: HeadingProps): ReactNode {
  const [title, format, order] = HEADINGS[packing];
  return (
    <Label x={row.x(0)} y={row.heading + 3}>
      <span className="packed-heading">
        <b data-tone="ink">{title}</b> <span>{format},</span> <span>{order}</span>
      </span>
    </Label>
  );
}

interface PackedSetProps extends HeadingProps {
  readonly question: Question;
  readonly answer: Answer | undefined;
  /** Whether its events have landed. */
  readonly isSettled: boolean;
}

/** One set as a row of plinths in its own order, with the range that the query reads and the verdict. */
export function PackedSet({ packing, row, question, answer, isSettled }: PackedSetProps): ReactNode {
  const { x, feet, bottom } = row;
  const gaps = answer && gapsOf(question.attempts[packing].command, packing);
  const tone = answer && isRight(answer) ? 'success' : 'lost';
  const colon = packing === 'member' ? ':' : '';
  const ends = question.users?.map((user) => (colon ? `“${user}:”` : String(user)));
  const isBackwards = gaps && gaps[1] < gaps[0];
  return (
    <>
      <Heading packing={packing} row={row} />
      <div aria-hidden="true">
        {gaps && isSettled && <Range {...{ row, gaps, tone, ends }} />}
        {orderOf(packing).map((event, rank) => (
          <Item
            key={event.name}
            className="packed-plinth"
            x={x(rank) + 3}
            y={feet}
            width={x(1) - x(0) - 6}
            height={bottom - feet}
            instant
          >
            user{colon || ' '}
            <b>
              {event.user}
              {colon}
            </b>
            {!question.noteOn && <small>{timeOf(event)}</small>}
          </Item>
        ))}
      </div>
      {answer && (
        <Verdict
          x={x(EVENTS.length)}
          y={row.heading}
          anchor="end"
          tone={tone}
          text={verdict(answer)}
          caption={isBackwards && ends ? `${ends[1]} sorts before ${ends[0]}` : undefined}
        />
      )}
    </>
  );
}

interface RangeProps {
  readonly row: Row;
  readonly gaps: readonly [from: number, to: number];
  readonly tone: 'success' | 'lost';
  /** The values that it starts and ends at. */
  readonly ends: readonly string[] | undefined;
}

/** A post at each end of a range, and an arrow between them that points backwards if the end sorts first. */
function Range({ row, gaps, tone, ends }: RangeProps): ReactNode {
  const { x, top, bottom, arrow } = row;
  const [from, to] = [x(Math.round(gaps[0])), x(Math.round(gaps[1]))];
  const direction = gaps[1] < gaps[0] ? -1 : 1;
  /** The two ends, moved apart to at least twice `least` and kept inside the row. */
  const spread = (least: number): readonly [number, number] => {
    const reach = Math.max(Math.abs(to - from) / 2, least);
    const middle = Math.min(Math.max((from + to) / 2, x(0) + reach), x(EVENTS.length) - reach);
    return [middle - direction * reach, middle + direction * reach];
  };
  const [tail, tip] = spread(SPLAY);
  const far = arrow < top ? bottom : top;
  const stroke = { tone, weight: 2.5, instant: true };
  return (
    <>
      {to > from && <Tray x={from} y={Math.min(arrow, far)} width={to - from} height={Math.abs(far - arrow)} />}
      <Path d={`M${from},${far}V${arrow}M${to},${far}V${arrow}`} {...stroke} />
      <Arrow from={{ x: tail, y: arrow }} to={{ x: tip, y: arrow }} {...stroke} />
      {ends &&
        ['from', 'to'].map((word, index) => (
          <Label
            key={word}
            x={spread(REACH * `from ${ends[0]} to ${ends[1]} `.length)[index]!}
            y={row.ends}
            anchor={(index === 0) === direction > 0 ? 'start' : 'end'}
            tone="ink"
          >
            {word} <b>{ends[index]}</b>
          </Label>
        ))}
    </>
  );
}

function verdict({ returned, wanted }: Answer): string {
  const found = wanted.filter((member) => returned.includes(member)).length;
  if (found === wanted.length && returned.length > found) return `${returned.length - found} too many`;
  return wanted.length === 0 ? 'No matches' : `Finds ${found} of ${wanted.length}`;
}
