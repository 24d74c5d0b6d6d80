import { fireTime, MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { Arrow, grid, Job, KeyList, Label, Path, type Drag, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration } from '#lib/time.ts';
import { timeInFull } from '#lib/words.ts';
import { pairs, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { Block, slotX, STRIP } from './Block.tsx';
import { EARLIER, MAX_DUE, MINE, VISIBLE_MS, type FireTimeActions, type FireTimeState } from './scenario.ts';
import { formatOffset, Sum } from './Sum.tsx';

export const HEIGHT = 364;
const BLOCKS = { y: 24, height: 236 };
/** The reader's job is above the tie-breakers and the others are under them, so that their arrows never cross a card. */
const MINE_ROW = { y: 56, height: 48 };
const OTHER_ROW = { y: 208, height: 44 };
const HOP_HEIGHT = 30;

/** A number line with a block of scores for each millisecond. Each job points at its score. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
}: DrawingProps<FireTimeState, FireTimeActions>): ReactNode {
  const due = fireTime(state.score);
  const jobs = keys.sortedSet(MAIL.delayed);
  const others = jobs.filter(({ member }) => member !== MINE);
  const [earliest, latest] = [fireTime(jobs[0]!.score), fireTime(jobs.at(-1)!.score)];
  const first = Math.min(Math.max(state.firstMs, latest - VISIBLE_MS + 1), earliest);
  const last = Math.max(first + VISIBLE_MS - 1, latest);
  const block = grid({ x: 0, width, ...BLOCKS }, { columns: VISIBLE_MS, gap: 4 });
  // When the jobs are far apart, the middle block stands for all the milliseconds between them.
  const hasGap = last - first >= VISIBLE_MS;
  const shown = hasGap ? [first, first + 1, last - 1, last] : range(first, last + 1);
  const blockOf = (ms: number): Rect => block(ms <= first + 1 ? ms - first : VISIBLE_MS - 1 - (last - ms));
  const xOf = (score: number): number => slotX(blockOf(fireTime(score)), score % SCORES_PER_MS);
  const earlier = others.find(({ member }) => member === EARLIER);
  const origin = earlier ? fireTime(earlier.score) : first;
  const cardWidth = Math.min(Math.max(block(0).width - 4, 60), 84);
  const drag: Drag = {
    label: `Due time of ${MINE}`,
    text: timeInFull(due),
    value: due,
    min: Math.max(due - VISIBLE_MS, 0),
    max: Math.min(due + VISIBLE_MS, MAX_DUE),
    scale: scaleLinear([due, due + 1], [0, width / VISIBLE_MS]),
    onChange: (ms) => act('move', ms),
  };
  return (
    <>
      <Label x={0} y={0} tone="due">
        <code>{MINE}</code>: {timeInFull(due)}
      </Label>
      {shown.map((ms) => (
        <Block
          key={ms}
          ms={ms}
          used={jobs.filter(({ score }) => fireTime(score) === ms).map(({ score }) => score % SCORES_PER_MS)}
          {...blockOf(ms)}
        />
      ))}
      {pairs(shown).map(([from, to]) => {
        const [start, end] = [slotX(blockOf(from), 0), slotX(blockOf(to), 0)];
        const isTaken = Math.min(origin, due) <= from && to <= Math.max(origin, due);
        return (
          <Fragment key={from}>
            <Path
              d={`M${start},${STRIP.y}Q${(start + end) / 2},${STRIP.y - 2 * HOP_HEIGHT} ${end},${STRIP.y}`}
              {...(isTaken ? { tone: 'due', weight: 3 } : { dashed: true, weight: 1 })}
              instant
            />
            {isTaken && (
              <Label x={(start + end) / 2} y={STRIP.y - HOP_HEIGHT - 21} anchor="middle" tone="due" strong>
                {to - from > 1 ? `${to - from} hops` : formatOffset((due < origin ? -1 : 1) * SCORES_PER_MS, 0)}
              </Label>
            )}
          </Fragment>
        );
      })}
      {hasGap && (
        <Label x={width / 2} y={STRIP.y + 4} anchor="middle" width={block(0).width}>
          {formatDuration(last - first + 1 - shown.length, 'rough')} not shown
        </Label>
      )}
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }) => {
          const isMine = member === MINE;
          // The other jobs are at most 1 ms apart, so their cards sit side by side.
          const group = isMine ? [{ member, score }] : others;
          const left = Math.min(
            Math.max(xOf(group[0]!.score) - cardWidth / 2, blockOf(fireTime(group[0]!.score)).x + 2),
            width - group.length * (cardWidth + 4) + 2,
          );
          const x = left + (cardWidth + 4) * group.findIndex((job) => job.member === member);
          const tail = Math.min(Math.max(xOf(score), x + 5), x + cardWidth - 5);
          const row = isMine ? MINE_ROW : OTHER_ROW;
          const [from, to] = isMine ? [row.y + row.height, STRIP.y + 1] : [row.y, STRIP.y + STRIP.height - 1];
          const offset = formatOffset(score, origin);
          return (
            <>
              <Arrow from={{ x: tail, y: from }} to={{ x: xOf(score), y: to }} tone="ink" />
              <Job
                name={member}
                detail={offset.length <= 7 && offset}
                x={x}
                width={cardWidth}
                {...row}
                drag={isMine ? drag : undefined}
              />
            </>
          );
        }}
      </KeyList>
      <Sum state={state} origin={origin} y={BLOCKS.y + BLOCKS.height + 10} />
    </>
  );
}
