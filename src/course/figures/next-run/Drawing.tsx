import { HOUR } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Job, KeyList, Label, Lane, Line, Slot, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { FIRST, hourAndMinute, slotOf } from '../shared/data/hours.ts';
import { HOURS, layOut } from './layout.ts';
import type { NextRunActions, NextRunState } from './scenario.ts';

type Props = DrawingProps<NextRunState, NextRunActions>;

export const HEIGHT = { wide: 290, narrow: 414 };

export function Drawing(props: Props): ReactNode {
  const { frame, act } = props;
  const { keys, state } = frame;
  const layout = layOut(props);
  const entries = keys.sortedSet(MAIL.repeat);
  const next = entries[0]!.score;
  const first = Math.max(FIRST, next - (HOURS - 1) * HOUR);
  const hourOf = (slot: number): number => (slot - first) / HOUR;
  const { x } = layout.jobPort(hourOf(next), 0);
  const active = keys.list(MAIL.active);
  const drawRun = (id: string, isActive: boolean): ReactNode =>
    slotOf(id) >= first && (
      <Job
        name={hourAndMinute(slotOf(id))}
        detail={isActive ? 'running' : 'done'}
        state={isActive ? 'running' : 'finished'}
        {...layout.run(hourOf(slotOf(id)))}
      />
    );
  return (
    <>
      <Lane {...layout.delayed} tone="due" label="Delayed" />
      {first > FIRST && (
        <Label x={11} y={layout.delayed.y + 24}>
          +{-hourOf(FIRST)} earlier
        </Label>
      )}
      <Worker
        {...layout.worker}
        mood={active.length > 0 ? 'awake' : 'asleep'}
        status={`at\u00a0${hourAndMinute(state.now)}`}
      />
      {!props.isNarrow && <Line from={{ x, y: 34 }} to={{ x, y: layout.job(0).y }} dashed />}
      <KeyList name={MAIL.repeat} members={entries}>
        {() => <Lane {...layout.entry(hourOf(next))} label={`Schedule: next run ${hourAndMinute(next)}`} />}
      </KeyList>
      {range(HOURS).map((hour) => (
        <HourHistory key={hour} {...props} hour={hour} slot={first + hour * HOUR} />
      ))}
      <KeyList name={MAIL.delayed} members={keys.sortedSet(MAIL.delayed)} marks={() => ({ head: true })}>
        {({ member }) => {
          const slot = slotOf(member);
          return (
            <Job
              name={hourAndMinute(slot)}
              detail="report"
              isMarked
              {...layout.job(hourOf(slot))}
              from={state.chained.includes(slot) ? layout.run(hourOf(slot) - 1) : undefined}
              press={{ label: `Delete the ${hourAndMinute(slot)} job`, icon: 'close', onPress: () => act('remove') }}
            />
          );
        }}
      </KeyList>
      <KeyList name={MAIL.active} members={active} marks={() => ({ claimed: true })}>
        {(id) => drawRun(id, true)}
      </KeyList>
      <KeyList name={MAIL.completed} members={keys.sortedSet(MAIL.completed)}>
        {({ member }) => drawRun(member, false)}
      </KeyList>
    </>
  );
}

/** What Redis no longer holds for an hour: its link in the chain, a deleted job or a missed run. */
function HourHistory({
  frame: { keys, state },
  hour,
  slot,
  ...size
}: Props & { readonly hour: number; readonly slot: number }): ReactNode {
  const { job, run, caption, jobPort, runPort } = layOut(size);
  const time = hourAndMinute(slot);
  if (state.chained.includes(slot + HOUR)) {
    return (
      <>
        <Job name={time} detail="taken" state="absent" {...job(hour)} />
        <Arrow from={jobPort(hour, 0)} to={runPort(hour, 0)} />
        <Arrow from={runPort(hour, 12)} to={jobPort(hour + 1, -12)} tone="due" weight={2.5} />
        {state.chained.at(-1) === slot + HOUR && (
          <Label {...caption(hour)} tone="due" strong>
            creates
          </Label>
        )}
      </>
    );
  }
  if (keys.sortedSet(MAIL.delayed).some(({ member }) => slotOf(member) === slot))
    return (
      <>
        <Slot {...run(hour)} />
        {!state.chained.includes(slot) && <Arrow from={jobPort(hour, 0)} to={runPort(hour, 0)} dashed />}
      </>
    );
  return (
    <>
      {state.deleted.includes(slot) ? (
        <Job name={time} detail="deleted" state="lost" {...job(hour)} />
      ) : (
        <Label x={job(hour).x + job(hour).width / 2} y={job(hour).y + job(hour).height / 2 - 18} anchor="middle">
          {time}
          <br />
          no job
        </Label>
      )}
      {slot <= state.now && <Job name={time} detail="missed" state="lost" {...run(hour)} />}
    </>
  );
}
