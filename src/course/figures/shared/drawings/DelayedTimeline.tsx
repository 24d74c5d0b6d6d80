import { formatDuration, SECOND } from '#lib/time.ts';
import { dueBound, MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Item, Job, KeyList, Label, Lane, priorityTone, Slot, useStage } from '#ui/drawing/index.ts';
import type { Drag, JobProps, Rect } from '#ui/drawing/index.ts';
import { clockTime, dueIn } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../data/jobs.ts';
import { priorityText, type DelayedJob } from '../scenarios/delayed-jobs.ts';
import { VerticalHandle } from './VerticalHandle.tsx';

interface DelayedTimelineProps {
  readonly keys: KeyView;
  /** Those that have left the delayed set leave an empty slot. */
  readonly jobs: readonly DelayedJob[];
  /** In Unix ms. */
  readonly now: number;
  /** Shows a draggable clock, which goes up to `max` in Unix ms. */
  readonly clock?: Pick<Drag, 'max' | 'onChange'>;
  /** Jobs that a script has removed but not yet looked at. */
  readonly removed?: readonly string[];
  readonly press?: (job: DelayedJob) => NonNullable<JobProps['press']>;
  /** Where there is room, the press is a button with this text beside the card. */
  readonly buttonText?: string;
}

const TOP = 34;
/** The room that the clock's handle takes between the due jobs and the rest. */
const HANDLE_ROOM = 38;
/** The height of a due time that goes above its card. */
const TIME_HEIGHT = 18;

/** The width of the delayed set's column, which starts at the stage's left edge. */
export function delayedWidth(stageWidth: number): number {
  return Math.max(stageWidth * 0.3, 90);
}

/** The delayed set as a column, with time running downwards. */
export function DelayedTimeline({
  keys,
  jobs,
  now,
  clock,
  removed,
  press,
  buttonText,
}: DelayedTimelineProps): ReactNode {
  const stage = useStage();
  const width = delayedWidth(stage.width);
  const isRoomy = width >= 190;
  const delayed = keys.sortedSet(MAIL.delayed);
  const rows = jobs.toSorted((a, b) => a.due - b.due);
  const end = Math.max(OPENS + 12 * SECOND, now, ...jobs.map(({ due }) => due));
  const room = stage.height - TOP - (clock ? HANDLE_ROOM : 0);
  const pitch = Math.min(room / rows.length, clock ? (isRoomy ? 50 : 66) : Infinity);
  const timeRoom = clock && !isRoomy && pitch >= 44 ? TIME_HEIGHT : 0;
  const cardHeight = Math.min(pitch - (timeRoom ? timeRoom + 4 : 8), 42);
  // Each job has its own row, and the spare height is shared out by time, so the handle never covers a card.
  const spare = scaleLinear([OPENS, end], [0, room - pitch * rows.length]);
  const handleY = (time: number): number =>
    TOP + spare(time) + pitch * rows.filter(({ due }) => due <= time).length + HANDLE_ROOM / 2 - (timeRoom ? 2 : 4);
  const seconds = range(OPENS, end + 1, SECOND);
  const hasDetail = cardHeight >= 36;
  const box = (job: DelayedJob): Rect => ({
    x: 7,
    y: TOP + timeRoom + spare(job.due) + pitch * rows.indexOf(job) + (clock && job.due > now ? HANDLE_ROOM : 0),
    width: isRoomy ? width - 100 : width - 14,
    height: cardHeight,
  });
  const card = (job: DelayedJob, props: Partial<JobProps>): ReactNode => (
    <Job
      name={job.id}
      detail={hasDetail && priorityText(job.priority)}
      tone={priorityTone(job.priority)}
      {...box(job)}
      {...props}
    />
  );
  return (
    <>
      <Lane x={0} y={0} width={width} height={stage.height} />
      {clock && <Lane x={0} y={0} width={width} height={handleY(now)} tone="due" instant />}
      <Label x={10} y={6} tone="due" strong>
        {isRoomy ? 'Delayed set' : 'Delayed'}
      </Label>
      {rows.map((job) => {
        const isDelayed = delayed.some(({ member }) => member === job.id);
        const { x, y, height } = box(job);
        return (
          <Fragment key={job.id}>
            {!isDelayed && <Slot {...box(job)} />}
            {removed?.includes(job.id) && card(job, { id: job.id, look: 'ghost' })}
            {!clock && (
              <Label x={x + 3} y={y + height + 3} tone="due" strong={!isDelayed}>
                {isDelayed ? dueIn(job.due - now) : `${formatDuration(job.due - now)} early`}
              </Label>
            )}
            {timeRoom > 0 && (
              <Label
                x={width / 2}
                y={y - timeRoom}
                anchor="middle"
                tone={isDelayed ? 'due' : 'muted'}
                strong={isDelayed && job.due <= now}
              >
                {width >= 100 && 'due '}
                {clockTime(job.due)}
              </Label>
            )}
            {isDelayed && clock && isRoomy && (
              <Label x={width - 46} y={y + height / 2 - 9} anchor="middle" tone="due" strong={job.due <= now}>
                {job.due <= now ? 'due' : clockTime(job.due)}
              </Label>
            )}
          </Fragment>
        );
      })}
      {clock && (
        <VerticalHandle
          label="now"
          text={clockTime(now)}
          x={0}
          width={width}
          value={now}
          min={OPENS}
          max={Math.min(clock.max, end)}
          step={SECOND}
          scale={scaleLinear(seconds, seconds.map(handleY))}
          onChange={clock.onChange}
        >
          now{width > 124 ? ' ' : <br />}
          {clockTime(now)}
        </VerticalHandle>
      )}
      <KeyList name={MAIL.delayed} members={delayed} marks={({ score }) => ({ due: score <= dueBound(now) })}>
        {({ member }) => {
          const job = jobs.find(({ id }) => id === member)!;
          if (!press) return card(job, {});
          if (!buttonText || !isRoomy) return card(job, { press: press(job) });
          const { label, onPress } = press(job);
          return (
            <>
              {card(job, {})}
              <Item x={width - 86} y={box(job).y + 5} width={78} height={32}>
                <Button aria-label={label} onClick={onPress}>
                  {buttonText}
                </Button>
              </Item>
            </>
          );
        }}
      </KeyList>
    </>
  );
}
