import { MAIL } from '#emq/keys.ts';
import type { ReactNode } from 'react';
import { Actor, Arrow, Job, JOB, KeyList, Label, Lane, Slot, type Point, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { RANKED } from '../shared/scenarios/delayed-jobs.ts';
import { fullName, jobsIn, shortName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

/** The job's route from the delayed set, through the script, to wherever the script puts it. */
export function JobRoute({ frame, width, height, isNarrow }: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given, outcome } = frame.state;
  const holder = outcome ? outcome.holder : MAIL.delayed;
  const reached = holder === MAIL.delayed ? 0 : holder === undefined ? 1 : 2;
  const destination = reached === 2 ? holder! : MAIL.prioritized;
  const isMisplaced = destination !== MAIL.prioritized;
  const isLost = reached === 1 || isMisplaced;
  const resident = frame.keys.sortedSet(destination).find(({ member }) => member === RANKED.id);

  const gap = isNarrow ? 22 : 40;
  const size = isNarrow ? { width, height: 56 } : { width: (width - 2 * gap) / 3, height: 132 };
  const box = (index: number): Rect =>
    isNarrow
      ? { ...size, x: 0, y: height - size.height - (2 - index) * (size.height + gap) }
      : { ...size, x: index * (size.width + gap), y: height - size.height };
  const seat = (index: number): Point =>
    isNarrow
      ? { x: width - JOB.width - 6, y: box(index).y + 6 }
      : { x: box(index).x + (size.width - JOB.width) / 2, y: box(index).y + 70 };
  const before = (index: number, distance: number): Point =>
    isNarrow
      ? { x: seat(index).x + JOB.width / 2, y: box(index).y - distance }
      : { x: box(index).x - distance, y: seat(index).y + JOB.height / 2 };

  return (
    <>
      <Lane {...box(0)} tone="due" label="From delayed" />
      <Actor
        {...box(1)}
        kind="server"
        name="promote-9"
        tone={outcome?.brokeAt ? 'lost' : undefined}
        status={
          outcome?.brokeAt
            ? `WRONGTYPE on KEYS[${outcome.brokeAt}]`
            : outcome
              ? `returned ${Number(outcome.reply)}`
              : 'not run yet'
        }
      />
      <Lane {...box(2)} tone={isMisplaced ? 'lost' : 'success'} label={`To ${shortName(destination)}`} />
      {resident && (
        <Label x={box(2).x + 10} y={box(2).y + 29}>
          already holds <code>{resident.member}</code>
        </Label>
      )}
      {[1, 2].map((index) => (
        <Arrow
          key={index}
          from={before(index, gap - 3)}
          to={before(index, 3)}
          dashed={reached < index}
          tone={reached < index ? 'muted' : 'ink'}
        />
      ))}
      {[0, 2].map((index) => (
        <Slot key={index} {...seat(index)} width={JOB.width} height={JOB.height} />
      ))}
      <Job
        name="alert"
        {...seat(reached)}
        detail={isLost ? 'lost' : 'priority 1'}
        look={isLost ? 'crossed' : 'filled'}
        tone={isLost ? 'lost' : reached === 2 ? 'success' : 'due'}
      />
      {given
        .filter((name) => jobsIn(frame, name).length > 0)
        .map((name) => (
          <KeyList key={name} name={fullName(name)} members={jobsIn(frame, name)} />
        ))}
    </>
  );
}
