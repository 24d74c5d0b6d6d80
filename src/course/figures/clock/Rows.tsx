import type { Frame } from '#engine/replay/index.ts';
import { anchor, Dot, Job, KeyList, Line, Path, TimedPath, TimedText, type Point } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { describeLateness, keyOf, timeOf, type ClockState } from './delayed-set.ts';
import { dragAlong, placeCard, type Layout } from './layout.ts';

interface Props {
  readonly frame: Frame<ClockState>;
  readonly layout: Layout;
  readonly onMove: (job: string, second: number) => void;
}

const LATE_BAR = { tone: 'lost', weight: 12 } as const;

/** A row for each job. A red bar grows from its due time until it is claimed, and then stays beside its outline. */
export function Rows({ frame, layout, onMove }: Props): ReactNode {
  const { scoring, due, now, claimed, claimedAt, lateness } = frame.state;
  const { track, row } = layout;
  const jobs = frame.keys.sortedSet(keyOf(scoring));
  const seconds = jobs.map(({ score }) => timeOf(score, scoring) / 1000);
  const pinAt = (index: number, second: number): Point => ({ x: track.scale(second), y: anchor(row(index), 'left').y });
  // A round cap would add half the bar's weight to its length.
  const lateBar = ({ x, y }: Point, until: number): string =>
    track.scale(until) > x ? `M${x},${y}H${Math.max(track.scale(until) - LATE_BAR.weight / 2, x)}` : '';
  function detailOf(second: number): ReactNode {
    if (second > now && second !== seconds[due]) return clockTime(second * 1000);
    const text = (time: number): string =>
      second > now ? `in ${Math.ceil(second - time)} s` : describeLateness(time - second, false);
    return (
      <b data-tone={second < now ? 'lost' : 'due'}>
        <TimedText text={text} />
      </b>
    );
  }
  return (
    <>
      {claimed.map((member, age) => {
        const [index, late] = [claimed.length - 1 - age, lateness[age]! / 1000];
        const second = claimedAt[age]! - late;
        const pin = pinAt(index, second);
        return (
          <Fragment key={member}>
            {late > 0 ? (
              <Path d={lateBar(pin, claimedAt[age]!)} {...LATE_BAR} instant />
            ) : (
              <Dot {...pin} radius={9} tone="success">
                ✓
              </Dot>
            )}
            <Job
              name={member}
              detail={<span data-tone={late ? 'lost' : 'success'}>{describeLateness(late, true)}</span>}
              state="absent"
              {...placeCard(layout, index, second, true)}
              instant
            />
          </Fragment>
        );
      })}
      <KeyList name={keyOf(scoring)} members={jobs} marks={(_, rank) => ({ due: rank < due, head: rank === due })}>
        {({ member }, rank) => {
          const [index, second, isDue] = [claimed.length + rank, seconds[rank]!, rank < due];
          const pin = pinAt(index, second);
          return (
            <>
              <Line from={pin} to={track.point(second)} weight={0.5} instant />
              {isDue && <TimedPath d={(time) => lateBar(pin, time)} {...LATE_BAR} />}
              {second === seconds[due] && (
                <TimedPath d={(time) => `M${track.scale(time)},${pin.y}H${pin.x}`} tone="due" weight={2} />
              )}
              <Dot {...pin} radius={6} tone={second < now ? 'lost' : 'due'} hollow={!isDue} instant />
              <Job
                name={member}
                detail={detailOf(second)}
                state={isDue ? 'due' : 'waiting'}
                {...placeCard(layout, index, second, isDue)}
                drag={{
                  label: `Due time of ${member}`,
                  text: clockTime(second * 1000),
                  value: second,
                  ...dragAlong(layout),
                  onChange: (value) => onMove(member, value),
                }}
              />
            </>
          );
        }}
      </KeyList>
    </>
  );
}
