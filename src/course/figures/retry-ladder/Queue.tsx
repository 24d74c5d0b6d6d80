import { MAIL } from '#engine/queue/index.ts';
import { grid, Job, KeyList, Lane, type JobState, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { ModeRow } from '../shared/drawings/ModeRow.tsx';
import { UNLUCKY } from './attempts.ts';
import type { RetryActions, RetryState } from './scenario.ts';

type Props = DrawingProps<RetryState, RetryActions> & { readonly top: number };

const CHOICES = { none: 'No backoff', fixed: 'Fixed', exponential: 'Exponential' };

/** Where each job is under the selected backoff. While the backoffs are compared, the keys are only listed. */
export function Queue({ frame: { keys, state }, act, width, height, top }: Props): ReactNode {
  const lanes: readonly { label: string; key: string; tone: Tone; jobState?: JobState }[] = [
    { label: 'Waiting', key: state.tier === 0 ? MAIL.wait : MAIL.prioritized, tone: 'muted' },
    { label: 'Active', key: MAIL.active, tone: 'ink', jobState: 'running' },
    { label: 'Delayed', key: MAIL.delayed, tone: 'due' },
    keys.sortedSet(MAIL.completed).length > 0
      ? { label: 'Sent', key: MAIL.completed, tone: 'success', jobState: 'finished' }
      : { label: 'Failed', key: MAIL.failed, tone: 'lost', jobState: 'lost' },
  ];
  const isDrawn = !state.made;
  const laneTop = top + 52;
  const cell = grid({ x: 0, y: laneTop, width, height: height - laneTop }, { columns: lanes.length, gap: 4 });
  return (
    <>
      {isDrawn && (
        <ModeRow
          area={{ x: 0, y: top, width }}
          label="Backoff"
          options={CHOICES}
          value={state.backoff}
          onChange={(name) => act('backoff', name)}
        />
      )}
      {lanes.map(({ label, key, tone, jobState }, lane) => {
        const box = cell(lane);
        const isList = key === MAIL.wait || key === MAIL.active;
        const members = isList ? keys.list(key).map((member) => ({ member })) : keys.sortedSet(key);
        const position = (index: number): number => (isList ? members.length - 1 - index : index);
        const draw = ({ member }: { readonly member: string }, index: number): ReactNode => (
          <Job
            name={member}
            x={box.x + 5}
            y={box.y + 32 + 33 * position(index)}
            width={box.width - 10}
            height={26}
            state={jobState}
            isMarked={member === UNLUCKY}
          />
        );
        return (
          <Fragment key={label}>
            {isDrawn && <Lane {...box} label={label} tone={tone} />}
            <KeyList
              name={key}
              members={members}
              marks={(_, index) => ({
                claimed: key === MAIL.active,
                head: label === 'Waiting' && position(index) === 0,
              })}
              {...(isDrawn && { children: draw })}
            />
          </Fragment>
        );
      })}
    </>
  );
}
