import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Job, KeyList, Label, Lane, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { listHeight, PriorityList, type Outcome } from '../shared/drawings/PriorityList.tsx';
import { trayHeight, WorkerTray } from '../shared/drawings/WorkerTray.tsx';
import type { WaitFirstActions, WaitFirstState } from './scenario.ts';

const GAP = 28;
const WAIT = { x: 52, height: 48, firstJob: 150, pitch: 76 };
const ROWS = 4;
const setTop = (isNarrow: boolean): number => trayHeight(isNarrow) + 2 * GAP + WAIT.height;
const heightOf = (isNarrow: boolean): number => setTop(isNarrow) + listHeight(ROWS, isNarrow);
export const HEIGHT = { wide: heightOf(false), narrow: heightOf(true) };

/** The wait list lies between the worker and the sorted set, and blocks the way until it is empty. */
export function Drawing({ frame, width, isNarrow }: DrawingProps<WaitFirstState, WaitFirstActions>): ReactNode {
  const { keys, state } = frame;
  const waiting = keys.list(MAIL.wait);
  const taken = keys.list(MAIL.active);
  const isBlocked = waiting.length > 0;
  const [tray, set] = [trayHeight(isNarrow), setTop(isNarrow)];
  const top = tray + GAP;
  const capacity = Math.floor((width - WAIT.firstJob - 26) / WAIT.pitch);
  const jumped = taken.findIndex((job) => state.priorities[job] !== 0);
  const streak = jumped === -1 ? taken.length : jumped;
  const [head] = keys.sortedSet(MAIL.prioritized);
  const outcome: Outcome | undefined =
    streak > 0 && head
      ? { value: count(streak, 'job'), caption: `went before priority ${state.priorities[head.member]}`, tone: 'lost' }
      : undefined;

  return (
    <>
      <WorkerTray taken={taken} />
      <Lane x={WAIT.x} y={top} width={width - WAIT.x} height={WAIT.height} outlined />
      <Label x={WAIT.x + 10} y={top + 6} tone="ink">
        <b>wait list</b>
        <br />
        no priority
      </Label>
      {isBlocked ? (
        <>
          <Arrow
            from={{ x: WAIT.firstJob + 35, y: top }}
            to={{ x: WAIT.firstJob + 35, y: tray + 3 }}
            tone="ink"
            weight={2}
          />
          <Label x={WAIT.firstJob + 47} y={tray + 5} tone="ink">
            goes first
          </Label>
          <Path d={`M28,${set}v-20m-11,0h22`} tone="lost" weight={3} />
        </>
      ) : (
        <>
          <Label x={WAIT.firstJob + 8} y={top + 15}>
            empty
          </Label>
          <Arrow from={{ x: 28, y: set }} to={{ x: 28, y: tray + 3 }} tone="ink" weight={2} />
        </>
      )}
      <Label x={46} y={set - 23} tone={isBlocked ? 'lost' : 'ink'}>
        {isBlocked ? 'The sorted set waits' : <code>ZPOPMIN</code>}
      </Label>
      <Label x={width} y={set - 23} anchor="end" tone="arrival">
        counter: {keys.string(MAIL.pc) ?? 'deleted'}
      </Label>
      <KeyList name={MAIL.wait} members={waiting} marks={(_, index) => ({ head: index === waiting.length - 1 })}>
        {(member, index) => {
          // The list is served from its right-hand end.
          const position = waiting.length - 1 - index;
          const box = { x: WAIT.firstJob + position * WAIT.pitch, y: top + 9, width: WAIT.pitch - 8 };
          return position < capacity && <Job name={member} isMarked={position === 0} {...box} />;
        }}
      </KeyList>
      {waiting.length > capacity && (
        <Label x={WAIT.firstJob + capacity * WAIT.pitch} y={top + 15}>
          +{waiting.length - capacity}
        </Label>
      )}
      <PriorityList keys={keys} y={set} capacity={ROWS} isNext={!isBlocked} outcome={outcome} />
    </>
  );
}
