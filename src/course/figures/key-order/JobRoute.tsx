import { MAIL } from '#engine/queue/index.ts';
import { anchor, Arrow, centred, Job, KeyList, Lane, Slot, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { layOut } from './layout.ts';
import { fullName, jobsIn, shortName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

/** The job's route from the delayed set, through the script, to wherever the script puts it. */
export function JobRoute(props: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { frame, isNarrow } = props;
  const { given, outcome } = frame.state;
  const holder = outcome ? outcome.holder : MAIL.delayed;
  const reached = holder === MAIL.delayed ? 0 : holder === undefined ? 1 : 2;
  const destination = reached === 2 ? holder! : MAIL.prioritized;
  const isMisplaced = destination !== MAIL.prioritized;
  const isLost = isMisplaced || (reached === 1 && outcome?.reply !== undefined);

  const { stop } = layOut(props);
  function seat(index: number): Rect {
    const { x, y } = anchor(stop(index), 'centre');
    return centred({ x, y: y + 10 }, Math.min(stop(index).width - 12, 100), isNarrow ? 38 : 44);
  }

  return (
    <>
      <Lane {...stop(0)} tone="due" label="delayed" />
      <Lane {...stop(1)} tone={outcome?.brokeAt ? 'lost' : 'ink'} label={outcome?.brokeAt ? 'script ✗' : 'script'} />
      <Lane {...stop(2)} tone={isMisplaced ? 'lost' : 'priority'} label={shortName(destination)} />
      {[1, 2].map((index) => (
        <Arrow
          key={index}
          from={anchor(stop(index - 1), isNarrow ? 'right' : 'bottom', 2)}
          to={anchor(stop(index), isNarrow ? 'left' : 'top', 2)}
          dashed={reached < index}
          tone={reached < index ? 'muted' : 'ink'}
        />
      ))}
      {[0, 2].map((index) => (
        <Slot key={index} {...seat(index)} />
      ))}
      <Job
        name="alert"
        {...seat(reached)}
        detail={isLost && 'lost'}
        look={isLost ? 'crossed' : undefined}
        tone={isLost ? 'lost' : reached === 2 ? 'priority' : 'due'}
      />
      {given
        .filter((name) => jobsIn(frame, name).length > 0)
        .map((name) => (
          <KeyList key={name} name={fullName(name)} members={jobsIn(frame, name)} />
        ))}
    </>
  );
}
