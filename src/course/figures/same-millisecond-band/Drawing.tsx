import { MAIL } from '#engine/queue/index.ts';
import { Actor, anchor, Arrow, grid, Job, KeyList, Label, Lane, Path, Result, Score, Slot } from '#ui/drawing/index.ts';
import type { Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { timeInFull } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { DUE, jobName, NAMES, slotOf, type BandActions, type BandState } from './scenario.ts';
import { CELLS, cellsOf, LAST_SLOT } from './slots.ts';

export const HEIGHT = 424;
const PRODUCER = { width: 114, height: 72 };
const NEIGHBOUR_HEIGHT = 29;
const NUMBER_WIDTH = 50;

const timeOf = (ms: number): string => timeInFull(ms).split(' ')[1]!;

/** One millisecond's tie-breakers between its neighbours, and the producer beside the one that its next job gets. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
}: DrawingProps<BandState, BandActions>): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const newest = jobName(state.added - 1);
  const ties = jobs.filter(({ score }) => slotOf(score) === LAST_SLOT).length;
  const next = jobs.length > 0 ? Math.min(slotOf(jobs.at(-1)!.score) + 1, LAST_SLOT) : 0;
  const cells = cellsOf(jobs, next, newest);
  const shownTies = cells.filter(({ slot }) => slot === LAST_SLOT).length;

  const span = Math.min(width, 520);
  const column = { x: (width - span) / 2, width: span * 0.9 - PRODUCER.width + 10 };
  const band = { ...column, y: NEIGHBOUR_HEIGHT + 3, height: height - 2 * (NEIGHBOUR_HEIGHT + 3) };
  const row = grid(
    { x: band.x + 6, y: band.y + 29, width: band.width - 14, height: band.height - 35 },
    { rows: CELLS, gap: 5 },
  );
  const card = (index: number): Rect => ({
    ...row(index),
    x: row(0).x + NUMBER_WIDTH + 6,
    width: row(0).width - NUMBER_WIDTH - 6,
  });
  const target = anchor(card(cells.findLastIndex(({ slot }) => slot === next)), 'right', 5);
  const producer = { x: column.x + span - PRODUCER.width, y: target.y - 48, ...PRODUCER };
  const waiting = { x: producer.x + 13, y: producer.y + 33 };
  const tone = ties > 0 ? 'lost' : 'arrival';
  const rule =
    ties > 0 ? 'full, so it will tie' : next > 0 ? `the tie-breaker after\u00a0${next - 1}` : 'no others are in use';
  const tieRule = ties > shownTies ? `+${ties - shownTies} not shown` : 'so their names decide';
  return (
    <>
      <Lane {...column} y={0} height={NEIGHBOUR_HEIGHT} label={timeOf(DUE - 1)} />
      <Lane {...band} tone="due" label={timeOf(DUE)} />
      <Lane {...column} y={height - NEIGHBOUR_HEIGHT} height={NEIGHBOUR_HEIGHT} label={timeOf(DUE + 1)} />
      {cells.map(({ slot, job, summary }, index) => {
        const box = row(index);
        const usedTone = slot === LAST_SLOT && ties > 1 ? 'lost' : 'arrival';
        return summary ? (
          <Fragment key={slot < next ? 'used' : 'free'}>
            <Path
              d={[2, 7, 12, 17, 22].map((down) => `M${box.x + 2},${box.y + down}h${box.width - 4}`).join('')}
              tone={slot < next ? 'arrival' : 'muted'}
              weight={slot < next ? 3 : 0.75}
            />
            <Label {...anchor(box, 'top', -3)} anchor="middle" tone="ink" backdrop>
              {summary}
            </Label>
          </Fragment>
        ) : (
          <Fragment key={`${slot} ${slot === LAST_SLOT ? index : ''}`}>
            <Score
              {...box}
              width={NUMBER_WIDTH}
              fields={[{ name: 'tie-breaker', value: slot, tone: job ? usedTone : 'muted' }]}
            />
            {!job && <Slot {...card(index)} tone={slot === next ? 'arrival' : undefined} />}
            {!job && slot < next && (
              <Label {...anchor(card(index), 'top', -3)} anchor="middle">
                skipped
              </Label>
            )}
          </Fragment>
        );
      })}
      <Actor kind="producer" name="Producer" {...producer} />
      <Job key={state.added} name={jobName(state.added)} state="absent" {...waiting} />
      <Arrow from={{ x: producer.x, y: target.y }} to={target} tone={tone} weight={2} />
      <Result
        x={producer.x + producer.width}
        y={producer.y > 72 ? producer.y - 72 : producer.y + producer.height + 6}
        anchor="end"
        width={span - band.width - 16}
        tone={tone}
        caption={ties > 1 ? tieRule : rule}
      >
        {ties > 1 ? `${ties} tied` : `Gets ${next}`}
      </Result>
      <KeyList
        name={MAIL.delayed}
        label="Jobs with the lowest and highest tie-breakers"
        members={cells.flatMap(({ job }) => job ?? [])}
        marks={(job) => ({ head: job === jobs[0] })}
      >
        {(job) => (
          <Job
            name={job.member}
            {...card(cells.findIndex((cell) => cell.job === job))}
            from={job.member === newest ? waiting : undefined}
            isMarked={job.member === newest}
            press={
              NAMES.includes(job.member)
                ? { label: `Remove ${job.member}`, icon: 'close', onPress: () => act('remove', job.member) }
                : undefined
            }
          />
        )}
      </KeyList>
    </>
  );
}
