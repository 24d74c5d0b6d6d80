import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import {
  anchor,
  Arrow,
  centred,
  grid,
  Job,
  KeyList,
  Label,
  Lane,
  Path,
  priorityTone,
  type Rect,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, ordinal } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { TRAY_HEIGHT, WorkerTray } from './WorkerTray.tsx';
import type { LadderActions, LadderState } from './scenario.ts';
import { visibleRanks } from './visible-ranks.ts';

export const HEIGHT = 420;
const TOP = TRAY_HEIGHT + 8;
const FIRST_ROW = TOP + 26;
/** The last lane also holds any larger priority from a link. */
const LANES = 4;
/** How many rows fit with two-line cards, and with one-line cards. */
const ROWS = { tall: 7, compact: 10 };

/** The queue from top to bottom in run order. A job's column is its priority, so the queue forms a staircase. */
export function Drawing({ frame, act, width, isNarrow }: DrawingProps<LadderState, LadderActions>): ReactNode {
  const jobs = frame.keys.sortedSet(MAIL.prioritized).map((job) => {
    const { tier, arrival } = unpackPrioritized(job.score);
    return { ...job, tier, arrival, lane: Math.min(tier, LANES) };
  });
  const gutter = isNarrow ? 32 : 62;
  const cell = grid({ x: gutter, y: TOP, width: width - gutter, height: HEIGHT - TOP }, { columns: LANES, gap: 3 });
  const centre = scaleLinear([1, LANES], [anchor(cell(0), 'centre').x, anchor(cell(LANES - 1), 'centre').x]);
  const ranks = visibleRanks(
    jobs.map(({ lane }) => lane),
    ROWS.compact,
  );
  const isCompact = ranks.length > ROWS.tall;
  const pitch = (HEIGHT - FIRST_ROW - 2) / Math.max(ranks.length, ROWS.tall);
  const cardWidth = isNarrow ? Math.max(cell(0).width - 4, 66) : cell(0).width * 0.72;
  const card = (row: number): Rect =>
    centred({ x: centre(jobs[ranks[row]!]!.lane), y: FIRST_ROW + (row + 0.5) * pitch }, cardWidth, isCompact ? 26 : 39);

  function noteOn(row: number): string | undefined {
    const rank = ranks[row]!;
    const hidden = (ranks[row + 1] ?? rank + 1) - rank - 1;
    if (hidden > 0) return `then ${hidden} more`;
    const behind = jobs.length - rank - 1;
    if (jobs[rank]!.member === frame.state.latest)
      return behind > 0 ? `ahead of ${count(behind, 'job')}` : 'goes to the back';
    return undefined;
  }

  return (
    <>
      {range(1, LANES + 1).map((lane) => (
        <Fragment key={lane}>
          <Lane {...cell(lane - 1)} tone={priorityTone(lane)} />
          <Label x={centre(lane)} y={TOP + 5} anchor="middle" tone={priorityTone(lane)} strong>
            Priority {lane}
            {jobs.some((job) => job.lane === lane && job.tier > lane) && '+'}
          </Label>
        </Fragment>
      ))}
      {ranks.length > 0 && (
        <Arrow from={{ x: 14, y: FIRST_ROW + 8 }} to={{ x: 14, y: TRAY_HEIGHT + 4 }} tone="ink" weight={2} />
      )}
      {ranks.map((rank, row) => {
        const box = card(row);
        const { y } = anchor(box, 'left');
        const note = noteOn(row);
        const isNoteAfter = jobs[rank]!.lane <= LANES / 2;
        return (
          <Fragment key={rank}>
            <Label x={0} y={y - 9} tone={rank === 0 ? 'ink' : 'muted'} strong={rank === 0}>
              {!isNarrow && 'runs '}
              {ordinal(rank + 1)}
            </Label>
            <Path d={`M${gutter},${y}H${box.x}`} weight={1} />
            {note && (
              <Label
                x={isNoteAfter ? box.x + box.width + 6 : box.x - 4}
                y={y - 9}
                anchor={isNoteAfter ? 'start' : 'end'}
                tone="ink"
                strong
                backdrop
              >
                {note}
              </Label>
            )}
          </Fragment>
        );
      })}
      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, tier, arrival, lane }, rank) =>
          ranks.includes(rank) && (
            <Job
              name={member}
              detail={!isCompact && `arrival ${arrival}`}
              {...card(ranks.indexOf(rank))}
              from={{ x: centre(lane) - cardWidth / 2, y: HEIGHT - pitch }}
              tone={priorityTone(tier)}
              look={member === frame.state.latest ? 'filled' : undefined}
              drag={{
                label: `Priority of ${member}`,
                text: String(tier),
                value: lane,
                min: 1,
                max: LANES,
                scale: centre,
                onChange: (value) => act('move', member, value),
              }}
            />
          )
        }
      </KeyList>
      <WorkerTray
        jobs={frame.state.taken.map(({ id, tier }) => ({
          name: id,
          detail: `priority ${tier}`,
          tone: priorityTone(tier),
        }))}
      />
    </>
  );
}
