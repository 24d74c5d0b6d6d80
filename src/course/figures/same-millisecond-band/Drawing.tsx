import { MAIL } from '#engine/queue/index.ts';
import { Actor, anchor, Arrow, grid, JOB, Job, KeyList, Label, Lane, Result, Score, Slot } from '#ui/drawing/index.ts';
import type { Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { DUE, jobName, NAMES, slotOf, type BandActions, type BandState } from './scenario.ts';
import { CELLS, cellsOf, LAST_SLOT } from './slots.ts';

export const HEIGHT = { wide: 230, narrow: 338 };
const PRODUCER = { width: 114, height: 72 };

/** One millisecond's tie-breakers, and the producer whose next job takes the one after the highest. */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<BandState, BandActions>): ReactNode {
  const jobs = keys.sortedSet(MAIL.delayed);
  const newest = jobName(state.added - 1);
  const ties = jobs.filter(({ score }) => slotOf(score) === LAST_SLOT).length;
  const next = jobs.length > 0 ? Math.min(slotOf(jobs.at(-1)!.score) + 1, LAST_SLOT) : 0;
  const cells = cellsOf(jobs, next, newest);
  const shownTies = cells.filter(({ slot }) => slot === LAST_SLOT).length;

  const producer = { x: width - PRODUCER.width, y: height - PRODUCER.height, ...PRODUCER };
  const waiting = { x: producer.x + 13, y: producer.y + 33 };
  const band = { x: 0, y: 0, width, height: producer.y - 38 };
  const rows = isNarrow ? 2 : 1;
  const box = grid(
    { x: 8, y: 32, width: width - 16, height: band.height - 36 },
    { columns: CELLS / rows, rows, gap: 8 },
  );
  const card = (index: number): Rect => ({ ...box(index), y: box(index).y + 33, height: JOB.height });
  const target = card(cells.findLastIndex(({ slot }) => slot === next));
  const tone = ties > 0 ? 'lost' : 'arrival';
  const rule = ties > 0 ? 'full, so it will tie' : next > 0 ? 'the highest in use + 1' : 'no others are in use';
  const tieRule = ties > shownTies ? `+${ties - shownTies} not shown` : 'so their names decide';
  return (
    <>
      <Lane {...band} tone="due" label={`Tie-breakers for ${clockTime(DUE)}.000`} />
      {cells.map(({ slot, to, job, note }, index) => (
        <Fragment key={`${slot} ${slot === LAST_SLOT ? index : ''}`}>
          <Score
            {...box(index)}
            height={26}
            fields={[
              {
                name: 'tie-breaker',
                value: to === undefined ? slot : `${slot}–${to}`,
                tone: slot === LAST_SLOT && ties > 1 ? 'lost' : 'arrival',
              },
            ]}
          />
          {!job && to === undefined && <Slot {...card(index)} tone={slot === next ? 'arrival' : undefined} />}
          {note && (
            <Label {...anchor(card(index), 'top', -13)} anchor="middle" tone={slot === next ? 'arrival' : 'muted'}>
              {note}
            </Label>
          )}
        </Fragment>
      ))}
      <Actor kind="producer" name="Producer" {...producer} />
      <Job key={state.added} name={jobName(state.added)} state="absent" {...waiting} />
      <Arrow from={anchor(producer, 'top')} to={anchor(target, 'bottom', 5)} curve="vertical" tone={tone} weight={2} />
      <Result x={producer.x - 14} y={producer.y + 12} anchor="end" tone={tone} caption={ties > 1 ? tieRule : rule}>
        {ties > 1 ? `${ties} jobs tie` : `Next: ${next}`}
      </Result>
      <KeyList
        name={MAIL.delayed}
        label="Jobs with the highest tie-breakers"
        members={cells.flatMap(({ job }) => job ?? [])}
        marks={(job) => ({ head: job === jobs[0] })}
      >
        {(job) => (
          <Job
            name={job.member}
            detail={jobs.length < 100 && `runs ${ordinal(jobs.indexOf(job) + 1)}`}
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
