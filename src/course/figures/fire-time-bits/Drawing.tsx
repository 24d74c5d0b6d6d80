import { fireTime, MAIL, SCORES_PER_MS } from '#engine/queue/index.ts';
import { anchor, Arrow, Digits, grid, Job, KeyList, Label, Line, type Drag, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration } from '#lib/time.ts';
import { timeInFull } from '#lib/words.ts';
import { least } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { type ReactNode } from 'react';
import { Block, slotX, STRIP } from './Block.tsx';
import { MAX_DUE, MINE, VISIBLE_MS, type FireTimeActions, type FireTimeState } from './scenario.ts';
import { compare, Sum } from './Sum.tsx';

export const HEIGHT = 364;
const BLOCKS = { y: 24, height: 206 };
/** The reader's job is under the tie-breakers and the others are above them, so that their arrows never cross a card. */
const MINE_ROW = { y: 168, height: 52 };
const OTHER_ROW = { y: 58, height: 44 };
/** A card has room for this many of its score's last digits. */
const TAIL = 6;

/** A number line with a block of scores for each millisecond. Each job points at its score. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
}: DrawingProps<FireTimeState, FireTimeActions>): ReactNode {
  const due = fireTime(state.score);
  const jobs = keys.sortedSet(MAIL.delayed);
  const other = least(
    jobs.filter(({ member }) => member !== MINE),
    ({ score }) => Math.abs(score - state.score),
  );
  const [earliest, latest] = [fireTime(jobs[0]!.score), fireTime(jobs.at(-1)!.score)];
  const first = Math.min(Math.max(state.firstMs, latest - VISIBLE_MS + 1), earliest);
  const last = Math.max(first + VISIBLE_MS - 1, latest);
  // When the jobs are far apart, the middle block stands for all the milliseconds between them.
  const between = last - first - 1;
  const block = grid({ x: 0, width, ...BLOCKS }, { columns: VISIBLE_MS, gap: 4 });
  const blockOf = (ms: number): Rect => block(ms === first ? 0 : ms === last ? 2 : 1);
  const cardWidth = Math.min(block(0).width - 4, 112);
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
        {timeInFull(due).split(' ')[0]}
      </Label>
      <Label x={width} y={0} anchor="end">
        {SCORES_PER_MS} scores per millisecond
      </Label>
      {(between > 1 ? [first, last] : [first, first + 1, last]).map((ms) => (
        <Block
          key={ms}
          ms={ms}
          used={jobs.filter(({ score }) => fireTime(score) === ms).map(({ score }) => score % SCORES_PER_MS)}
          {...blockOf(ms)}
        />
      ))}
      {between > 1 && (
        <>
          <Line
            from={anchor({ ...block(1), ...STRIP }, 'left')}
            to={anchor({ ...block(1), ...STRIP }, 'right')}
            dashed
          />
          <Label x={width / 2} y={STRIP.y + 22} anchor="middle">
            {formatDuration(between, 'rough')}
            <br />
            not shown
          </Label>
        </>
      )}
      <KeyList name={MAIL.delayed} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }) => {
          const isMine = member === MINE;
          const box = blockOf(fireTime(score));
          const x = slotX(box, score % SCORES_PER_MS);
          const row = isMine ? MINE_ROW : OTHER_ROW;
          const [from, to] = isMine ? [row.y, STRIP.y + STRIP.height - 1] : [row.y + row.height, STRIP.y + 1];
          const marks = isMine && other ? compare(score, other.score) : {};
          return (
            <>
              <Arrow from={{ x, y: from }} to={{ x, y: to }} tone="ink" />
              <Job
                name={member}
                detail={
                  <>
                    …<Digits value={String(BigInt(score)).slice(-TAIL)} {...marks} />
                  </>
                }
                x={Math.min(Math.max(x - cardWidth / 2, box.x + 2), box.x + box.width - cardWidth - 2)}
                width={cardWidth}
                {...row}
                drag={isMine ? drag : undefined}
              />
            </>
          );
        }}
      </KeyList>
      <Sum state={state} other={other} y={BLOCKS.y + BLOCKS.height + 14} />
    </>
  );
}
