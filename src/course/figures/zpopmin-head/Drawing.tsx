import { MAIL } from '#engine/queue/index.ts';
import { Arrow, Job, KeyList, Label, Lane, Path, type PathStyle } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { listHeight, PriorityList, type Outcome } from '../shared/drawings/PriorityList.tsx';
import { trayHeight, WorkerTray } from '../shared/drawings/WorkerTray.tsx';
import type { WaitFirstActions, WaitFirstState } from './scenario.ts';

const GAP = 28;
const WAIT = { x: 52, height: 48, firstJob: 176, pitch: 72 };
const ROWS = 4;
const setTop = (isNarrow: boolean): number => trayHeight(isNarrow) + 2 * GAP + WAIT.height;
const heightOf = (isNarrow: boolean): number => setTop(isNarrow) + listHeight(ROWS, isNarrow);
export const HEIGHT = { wide: heightOf(false), narrow: heightOf(true) };

const route = (isNext: boolean): PathStyle => (isNext ? { tone: 'ink', weight: 3 } : { dashed: true });

/** The wait list lies between the worker and the sorted set, and blocks the way until it is empty. */
export function Drawing({ frame, width, isNarrow }: DrawingProps<WaitFirstState, WaitFirstActions>): ReactNode {
  const { keys, state } = frame;
  const waiting = keys.list(MAIL.wait);
  const taken = keys.list(MAIL.active);
  const isBlocked = waiting.length > 0;
  const [tray, set] = [trayHeight(isNarrow), setTop(isNarrow)];
  const top = tray + GAP;
  const capacity = Math.floor((width - WAIT.firstJob - 26) / WAIT.pitch);
  const exit = WAIT.firstJob + 34;
  const jumped = taken.findIndex((job) => state.priorities[job] !== 0);
  const streak = jumped === -1 ? taken.length : jumped;
  const [head] = keys.sortedSet(MAIL.prioritized);
  const outcome: Outcome | undefined =
    streak > 0 && head
      ? { value: count(streak, 'job'), caption: `went before priority ${state.priorities[head.member]}`, tone: 'lost' }
      : undefined;

  return (
    <>
      <WorkerTray taken={taken} badgeOf={(job) => (state.priorities[job] === 0 ? 'wait' : 'set')} />
      <Lane x={WAIT.x} y={top} width={width - WAIT.x} height={WAIT.height} outlined />
      <Label x={WAIT.x + 10} y={top + 6} tone="ink">
        <b>First: wait list</b>
        <br />
        no priority
      </Label>
      <Arrow from={{ x: exit, y: top }} to={{ x: exit, y: tray + 3 }} {...route(isBlocked)} />
      <Label x={exit + 12} y={tray + 5} tone={isBlocked ? 'ink' : 'muted'} strong={isBlocked}>
        {isBlocked ? 'Next' : 'Empty'}
      </Label>
      <Arrow from={{ x: 26, y: set }} to={{ x: 26, y: tray + 3 }} {...route(!isBlocked)} />
      <Path d={`M8,${set - 14}${isBlocked ? 'l34,0' : 'l3,-34'}`} tone={isBlocked ? 'lost' : 'success'} weight={7} />
      <Label x={WAIT.x} y={set - 23} tone={isBlocked ? 'lost' : 'success'} strong>
        Then: set {isBlocked ? 'closed' : 'open'}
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
      <PriorityList keys={keys} y={set} capacity={ROWS} maxPriority={4} isNext={!isBlocked} outcome={outcome} />
    </>
  );
}
