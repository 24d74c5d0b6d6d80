import { MAIL } from '#engine/queue/index.ts';
import { hop, Job, JOB_SIZE, Tray, type JobState } from '#ui/drawing/cast/index.ts';
import { KeyList, Label, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { sort } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import { UNLUCKY } from './attempts.ts';
import type { RetryActions, RetryState } from './scenario.ts';

type Props = DrawingProps<RetryState, RetryActions> & { readonly top: number };

const CHOICES = { none: 'No backoff', fixed: 'Fixed', exponential: 'Exponential' };
/** The trays' edges, as shares of the width. The first two hold up to three jobs, and the others only one. */
const EDGES = [0, 0.29, 0.58, 0.8, 1];
const HEADING = 26;
const HOP = { route: hop(24), ms: 600 };

/** Where each job is under the selected backoff. While the backoffs are compared, the keys are only listed. */
export function Queue({ frame: { keys, state }, act, width, height, isNarrow, top }: Props): ReactNode {
  const lanes: readonly { label: string; key: string; tone: Tone; jobState?: JobState }[] = [
    { label: 'Waiting', key: state.tier === 0 ? MAIL.wait : MAIL.prioritized, tone: 'muted' },
    { label: 'Active', key: MAIL.active, tone: 'ink', jobState: 'ready' },
    { label: 'Delayed', key: MAIL.delayed, tone: 'due', jobState: 'late' },
    keys.sortedSet(MAIL.completed).length > 0
      ? { label: 'Sent', key: MAIL.completed, tone: 'success', jobState: 'finished' }
      : { label: 'Failed', key: MAIL.failed, tone: 'lost', jobState: 'lost' },
  ];
  const gap = isNarrow ? 3 : 10;
  const x = scaleLinear([gap, width]);
  const y = top + 48;
  const trays = lanes.map((lane, index) => {
    const isList = lane.key === MAIL.wait || lane.key === MAIL.active;
    const members = isList ? keys.list(lane.key).map((member) => ({ member })) : keys.sortedSet(lane.key);
    const left = x(EDGES[index]!);
    const box = { x: left, y, width: x(EDGES[index + 1]!) - left - gap, height: height - y - gap };
    return { ...lane, box, members, inOrder: isList ? members.toReversed() : members };
  });
  const jobs = trays.flatMap(({ box, inOrder, jobState = 'waiting' }, tray) =>
    inOrder.map(({ member: name }, position) => {
      const pitch = (box.height - HEADING - 6) / 3;
      const scale = isNarrow ? width / 640 : 0.8;
      const place =
        tray < 2
          ? {
              x: box.x + gap + (scale * JOB_SIZE.width) / 2,
              y: y + HEADING + pitch * (position + 1),
              scale: Math.min(scale, pitch / JOB_SIZE.height),
              side: 'right' as const,
            }
          : { x: box.x + box.width / 2, y: y + HEADING + 2.3 * pitch, scale: isNarrow ? 0.8 : 1 };
      return { ...place, name, state: jobState, move: tray > 0 || name === UNLUCKY ? HOP : undefined };
    }),
  );
  return (
    <>
      {!state.made && (
        <>
          <ModeRow
            area={{ x: gap, y: top, width: width - 2 * gap }}
            label="Backoff"
            options={CHOICES}
            value={state.backoff}
            onChange={(name) => act('backoff', name)}
          />
          {trays.map(({ label, key, tone, box }) => (
            <Fragment key={label}>
              <Tray {...box} isDue={key === MAIL.delayed} />
              <Label x={box.x + box.width / 2} y={y + 5} anchor="middle" tone={tone} strong>
                {label}
              </Label>
            </Fragment>
          ))}
          {sort(jobs, ({ name }) => name).map((job) => (
            <Job key={job.name} {...job} />
          ))}
        </>
      )}
      {trays.map(({ label, key, members, inOrder }) => (
        <KeyList
          key={label}
          name={key}
          members={members}
          marks={(job) => ({ claimed: key === MAIL.active, head: label === 'Waiting' && job === inOrder[0] })}
        />
      ))}
    </>
  );
}
