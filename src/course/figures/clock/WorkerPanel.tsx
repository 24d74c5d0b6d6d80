import { anchor, Job, KeyList, Label, Slot, Worker, type Mood } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { JOBS } from '../shared/data/jobs.ts';
import { describeLateness, type Activity, type ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

const moodOf = (activity: Activity): Mood => (activity === 'claiming' ? 'awake' : activity);

/** The worker, what it is doing and the jobs that it has claimed. */
export function WorkerPanel({ state, layout }: { readonly state: ClockState; readonly layout: Layout }): ReactNode {
  const { worker: activity, claimed, lateness, claims } = state;
  const { isVertical, worker, slot } = layout;
  const used = Math.min(claimed.length, JOBS.length);
  // When they do not all fit, the first slot counts the rest.
  const visible = claimed.length > used ? used - 1 : used;
  const running = activity === 'claiming' ? claims[0]!.size : 0;
  return (
    <>
      <Worker {...worker} mood={moodOf(activity)} status={activity} isColumn={isVertical} />
      {range(used, JOBS.length).map((index) => (
        <Slot key={index} {...slot(index)} />
      ))}
      {claimed.length > visible && (
        <Label {...anchor(slot(0), 'top', -4)} anchor="middle" width={56}>
          +{claimed.length - visible} earlier
        </Label>
      )}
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
              state={age < running ? 'running' : 'finished'}
              detail={
                <span data-tone={lateness[age] ? 'lost' : 'success'}>
                  {describeLateness(lateness[age]! / 1000, true)}
                </span>
              }
              {...slot(used - 1 - age)}
            />
          )
        }
      </KeyList>
    </>
  );
}
