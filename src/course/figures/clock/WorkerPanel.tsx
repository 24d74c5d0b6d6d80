import type { Frame } from '#engine/replay/index.ts';
import { Arrow, Item, Job, KeyList, Label, Slot, type Tone } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { JOBS } from '../shared/data/jobs.ts';
import { keyOf, type Activity, type ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

/** The kit's worker icon, enlarged to make room for a face. All paths are on a 64 × 52 grid. */
const CHIP =
  'M15 9h26q5 0 5 5v26q0 5-5 5H15q-5 0-5-5V14q0-5 5-5zM21 4v5M35 4v5M21 45v5M35 45v5M5 20h5M5 34h5M46 20h5M46 34h5';
const OPEN_EYES = 'M21 19v7M35 19v7M22 34q6 5 12 0';

const LOOKS: Readonly<Record<Activity, { readonly face: string; readonly tone?: Tone }>> = {
  asleep: { face: 'M17 25q4 5 8 0M31 25q4 5 8 0M26 37h4M52 2h9l-9 10h9' },
  awake: { face: OPEN_EYES, tone: 'due' },
  reading: { face: 'M16 24a5 5 0 1 0 0-.1zM30 24a5 5 0 1 0 0-.1zM20 23h.1M34 23h.1M25 37h6', tone: 'due' },
  claiming: { face: OPEN_EYES, tone: 'due' },
  crashed: { face: 'M18 19l7 7m0-7l-7 7M31 19l7 7m0-7l-7 7M22 38q6-5 12 0', tone: 'lost' },
};

/** The worker, what it is doing and the jobs that it has claimed. */
export function WorkerPanel({
  frame,
  layout,
}: {
  readonly frame: Frame<ClockState>;
  readonly layout: Layout;
}): ReactNode {
  const { worker: activity, claimed, lateness, due, scoring, size } = frame.state;
  const { isVertical, worker, field, slot } = layout;
  const { face, tone } = LOOKS[activity];
  const visible = Math.min(claimed.length, JOBS.length);
  const seen = activity === 'reading' && size === 'few' ? frame.keys.sortedSet(keyOf(scoring)).slice(0, due) : [];
  const [atWorker, atSet] = isVertical
    ? [
        { x: worker.x + 10, y: 34 },
        { x: worker.x - 40, y: 34 },
      ]
    : [
        { x: 38, y: worker.y },
        { x: 38, y: field.y + field.height - 26 },
      ];
  return (
    <>
      <Item {...worker} tone={tone} className={`actor clock-worker ${isVertical ? 'is-column' : ''}`}>
        <svg viewBox="0 0 64 52" aria-hidden="true">
          <path d={CHIP + face} />
        </svg>
        <b>Worker</b>
        <span>{activity}</span>
      </Item>
      {activity === 'reading' && <Arrow from={atWorker} to={atSet} tone="due" weight={3} />}
      {activity === 'claiming' && <Arrow from={atSet} to={atWorker} tone="due" weight={3} />}
      {(activity === 'reading' || activity === 'claiming') && (
        <Label
          x={atSet.x + (isVertical ? -5 : 9)}
          y={atSet.y - (isVertical ? 9 : 2)}
          anchor={isVertical ? 'end' : 'start'}
          tone="due"
          strong
        >
          {activity === 'reading' ? 'What’s due?' : 'Claim'}
        </Label>
      )}
      {range(visible + seen.length, JOBS.length).map((index) => (
        <Slot key={index} {...slot(index)} />
      ))}
      {seen.map(({ member }, index) => (
        <Job key={member} name={member} detail="seen" look="ghost" tone="due" {...slot(visible + index)} />
      ))}
      <KeyList
        name="claimed"
        label={`${count(claimed.length, 'job')} claimed, newest first`}
        members={claimed}
        marks={() => ({ claimed: true })}
      >
        {(member, age) =>
          age < visible && (
            <Job
              name={member}
              detail={lateness[age] === 0 ? 'on time' : `${Math.ceil(lateness[age]! / 1000)} s late`}
              tone={lateness[age] === 0 ? 'success' : 'muted'}
              {...slot(visible - 1 - age)}
            />
          )
        }
      </KeyList>
    </>
  );
}
