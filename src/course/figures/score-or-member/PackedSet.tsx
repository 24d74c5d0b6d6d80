import type { Frame } from '#engine/replay/index.ts';
import { Arrow, Dot, KeyList, Label, Lane, Line, Path, Result, useStage } from '#ui/drawing/index.ts';
import { groups } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { EVENTS, KEYS, packed, type Packing } from './events.ts';
import { gapsOf, orderOf } from './order.ts';
import { questionOf } from './questions.ts';
import { isRight, type Answer, type AskedState } from './scenario.ts';

export const SET_HEIGHT = 128;
const MARGIN = 12;
const RESULT_WIDTH = 134;
/** Half of the room that the labels of a range's two ends need. */
const ENDS_REACH = 62;
const TITLES = {
  score: ['Both in the score', 'sorted as numbers'],
  member: ['Both in the member', 'sorted as text'],
  hybrid: ['One in each', 'no time in the score'],
} as const;
/** The text before and after a user's id in what a set sorts by, and the rest of it for when there is room. */
const SORT_KEYS = {
  score: ['', '×2³²', '+time'],
  member: ['user:', ':', 'time'],
  hybrid: ['score ', '', ''],
} as const;

interface PackedSetProps {
  readonly frame: Frame<AskedState>;
  readonly packing: Packing;
  readonly y: number;
}

/** One set as a row of dots in its own order, with brackets around the range that the query reads. */
export function PackedSet({ frame: { keys, state }, packing, y }: PackedSetProps): ReactNode {
  const { width } = useStage();
  const { attempts, noteOn, users } = questionOf(state);
  const answer = state.answers[packing];
  const range = answer && gapsOf(attempts[packing].command, packing);
  const stored = keys.sortedSet(KEYS[packing]);
  const events = orderOf(packing);
  const isWrong = answer !== undefined && !isRight(answer);
  /** The position of the gap that has this many events before it. */
  const x = scaleLinear([0, EVENTS.length], [MARGIN, width - MARGIN]).clamp(true);
  const pitch = x(1) - x(0);
  const railY = y + 80;
  const [prefix, suffix, rest] = SORT_KEYS[packing];
  const ends = users?.map((user) => (packing === 'member' ? `${user}:` : String(user)));

  return (
    <>
      <Lane x={0} y={y} width={width} height={SET_HEIGHT} tone={isWrong ? 'lost' : 'muted'} />
      <Label x={MARGIN} y={y + 7} width={width - RESULT_WIDTH - MARGIN} tone="ink">
        <b>{TITLES[packing][0]}</b>
        <div data-tone="muted">{TITLES[packing][1]}</div>
      </Label>
      {answer && (
        <Result x={width - MARGIN} y={y + 8} anchor="end" tone={isWrong ? 'lost' : 'success'}>
          {verdict(answer)}
        </Result>
      )}
      <Line from={{ x: x(0), y: railY }} to={{ x: width - MARGIN, y: railY }} weight={1} />
      {range && <Range from={x(range[0])} to={x(range[1])} y={railY} isWrong={isWrong} ends={ends} />}
      {groups(events.keys(), (rank) => events[rank]!.user).map(([user, ranks]) => {
        const [left, right] = [x(ranks[0]! + 0.5), x(ranks.at(-1)! + 0.5)];
        const room = pitch * ranks.length;
        return (
          <Fragment key={user}>
            {right > left && <Path d={`M${left},${railY + 23}v4H${right}v-4`} weight={1} />}
            <Label x={(left + right) / 2} y={railY + 27} anchor="middle">
              {room > 10 * prefix.length && prefix}
              <b data-tone="ink">{user}</b>
              {suffix}
              {room > 100 && rest}
            </Label>
          </Fragment>
        );
      })}
      {events.map((event, rank) => {
        const name = packed(event, packing)[1];
        const isReturned = answer?.returned.includes(name);
        const isWanted = answer?.wanted.includes(name);
        const isGone = !stored.some(({ member }) => member === name);
        const at = { x: x(rank + 0.5), y: railY };
        return (
          <Fragment key={name}>
            {isReturned || isWanted ? (
              <Dot {...at} radius={13} tone={isReturned === isWanted ? 'success' : 'lost'} hollow={!isReturned}>
                {isReturned === isWanted ? '✓' : '✗'}
              </Dot>
            ) : (
              <Dot {...at} radius={6} tone="muted" hollow={isGone} />
            )}
            <Label x={at.x} y={railY - 37} anchor="middle">
              {noteOn?.(event) ?? (isGone && isReturned && 'popped')}
            </Label>
          </Fragment>
        );
      })}
      <KeyList name={KEYS[packing]} members={stored} />
    </>
  );
}

interface RangeProps {
  readonly from: number;
  readonly to: number;
  /** Its middle. */
  readonly y: number;
  readonly isWrong: boolean;
  /** The values that it starts and ends at. */
  readonly ends: readonly string[] | undefined;
}

/** An arrow from a range's opening bracket to its closing one. It points backwards if the end sorts first. */
function Range({ from, to, y, isWrong, ends }: RangeProps): ReactNode {
  const stage = useStage();
  const stroke = { tone: isWrong ? 'lost' : 'ink', weight: 2.5 } as const;
  const direction = to < from ? -1 : 1;
  const reach = Math.max(Math.abs(to - from) / 2, ENDS_REACH);
  const middle = Math.min(Math.max((from + to) / 2, reach + 4), stage.width - reach - 4);
  return (
    <>
      <Path d={`M${from + 6},${y - 16}h-6v32h6M${to - 6},${y - 16}h6v32h-6`} {...stroke} />
      <Arrow from={{ x: from, y }} to={{ x: to - 3 * direction, y }} {...stroke} />
      {ends?.map((value, index) => {
        const side = index === 0 ? -direction : direction;
        return (
          <Label key={side} x={middle + side * reach} y={y - 37} anchor={side < 0 ? 'start' : 'end'} tone={stroke.tone}>
            {index === 0 ? 'from' : 'to'} <b>{value}</b>
          </Label>
        );
      })}
    </>
  );
}

function verdict(answer: Answer): string {
  const { returned, wanted } = answer;
  if (isRight(answer)) return `✓ Finds ${wanted.length}`;
  const missed = wanted.filter((member) => !returned.includes(member)).length;
  return missed > 0 ? `✗ Misses ${missed}` : `✗ ${returned.length - wanted.length} extra`;
}
