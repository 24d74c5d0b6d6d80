import { MAIL } from '#emq/keys.ts';
import { Job, KeyList, Label, Lane, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { sum } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { LABELS, UNLUCKY, type RetryActions, type RetryState } from './scenario.ts';

type Props = DrawingProps<RetryState, RetryActions> & { readonly top: number };

/** Where each job is under the selected backoff. */
export function Queue({ frame: { keys, state }, width, height, isNarrow, top }: Props): ReactNode {
  const lanes: readonly { label: string; key: string; tone: Tone }[] = [
    { label: 'Waiting', key: state.tier === 0 ? MAIL.wait : MAIL.prioritized, tone: 'muted' },
    { label: 'Active', key: MAIL.active, tone: 'ink' },
    { label: 'Delayed', key: MAIL.delayed, tone: 'due' },
    keys.sortedSet(MAIL.completed).length > 0
      ? { label: 'Sent', key: MAIL.completed, tone: 'success' }
      : { label: 'Failed', key: MAIL.failed, tone: 'lost' },
  ];
  const columns = isNarrow ? [1, 1, 1, 1] : [3, 3, 1, 1];
  const gap = isNarrow ? 3 : 6;
  const pitch = (width - 7 * gap) / sum(columns);
  return (
    <>
      <Label x={0} y={top}>
        Three workers, <b>{LABELS[state.backoff].toLowerCase()}</b>
      </Label>
      {lanes.map(({ label, key, tone }, lane) => {
        const left = pitch * sum(columns.slice(0, lane)) + 2 * gap * lane;
        const isList = key === MAIL.wait || key === MAIL.active;
        const members = isList ? keys.list(key).map((member) => ({ member })) : keys.sortedSet(key);
        const position = (index: number): number => (isList ? members.length - 1 - index : index);
        return (
          <Fragment key={label}>
            <Lane
              x={left}
              y={top + 22}
              width={pitch * columns[lane]! + gap}
              height={height - top - 22}
              label={label}
              tone={tone}
            />
            <KeyList
              name={key}
              members={members}
              marks={(_, index) => ({
                claimed: key === MAIL.active,
                head: label === 'Waiting' && position(index) === 0,
              })}
            >
              {({ member }, index) => (
                <Job
                  name={member}
                  x={left + gap + (isNarrow ? 0 : pitch * position(index))}
                  y={top + 50 + (isNarrow ? 29 * position(index) : 0)}
                  width={pitch - gap}
                  tone={member === UNLUCKY ? tone : 'muted'}
                  look={member === UNLUCKY ? 'filled' : undefined}
                />
              )}
            </KeyList>
          </Fragment>
        );
      })}
    </>
  );
}
