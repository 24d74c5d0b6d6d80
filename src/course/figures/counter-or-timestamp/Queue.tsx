import { unpackPrioritized } from '#engine/queue/index.ts';
import { ordinal } from '#lib/words.ts';
import {
  drop,
  Job,
  JOB_SIZE,
  over,
  Trail,
  Tray,
  useLanded,
  Verdict,
  Worker,
  WORKER_SIZE,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { Label, Line, useStage, type Rect } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { Tile, TILE_HEIGHT } from '../shared/drawings/MillisecondRuler.tsx';
import { arrivals, timestampsTie, type CounterOrTimestampState, type TieBreaker } from './scenario.ts';

/** Distances from the top of the tray. */
const WIDE = { title: 6, names: 25, stamps: 44, floor: 184, verdict: 206 };
const NARROW = { title: 8, names: 30, stamps: 49, floor: 189, verdict: 217 };
const NAME_HEIGHT = 21;
/** The width that two jobs and their stamps need. The worker gets what is left. */
const JOBS_WIDTH = 132;

/** Says whether a tie-breaker kept the jobs in arrival order, and why. */
export function judge(state: CounterOrTimestampState, tieBreaker: TieBreaker): Outcome {
  if (tieBreaker === 'counter') return { text: '✓ In order', caption: 'the numbers differ', tone: 'success' };
  if (!timestampsTie(state)) return { text: '✓ In order', caption: 'the times differ', tone: 'success' };
  const caption = 'a tie sorts by name';
  return state.orders.timestamp[0]!.member === arrivals(state)[0]!.id
    ? { text: '✓ By luck', caption, tone: 'success' }
    : { text: '✗ Swapped', caption, tone: 'lost' };
}

interface QueueProps {
  readonly box: Rect;
  readonly tieBreaker: TieBreaker;
  readonly state: CounterOrTimestampState;
  /** Whether `state` is about to be replaced, so that its verdict no longer holds. */
  readonly isChanging: boolean;
  readonly scale: number;
}

/** The stamp that one tie-breaker gives each job, joined to that job's position in the queue for the worker. */
export function Queue({ box, tieBreaker, state, isChanging, scale }: QueueProps): ReactNode {
  const { isNarrow } = useStage();
  const rows = isNarrow ? NARROW : WIDE;
  const members = state.orders[tieBreaker];
  const isTied = members[0]!.score === members[1]!.score;
  const outcome = judge(state, tieBreaker);
  const isSwapping = useLanded(members[0]!.member) !== members[0]!.member;

  const middle = box.x + box.width / 2;
  const workerRoom = box.width * 0.78 >= JOBS_WIDTH ? box.width * 0.22 : 0;
  const workerX = box.x + workerRoom * 0.65;
  const pitch = Math.min((box.width - workerRoom) / 2, 112);
  const column = (index: number): number =>
    middle + (isNarrow ? workerRoom / 2 : workerRoom / 3) + (index - 0.5) * pitch;
  const floor = box.y + rows.floor;
  const overhead = floor - JOB_SIZE.height * scale - NAME_HEIGHT;
  return (
    <div aria-hidden="true">
      <Tray {...box} />
      <Label x={middle} y={box.y + rows.title} anchor="middle" tone="ink" strong>
        With a <span data-tone="arrival">{tieBreaker}</span>
      </Label>
      <Label x={column(0.5)} y={box.y + rows.stamps + 2} anchor="middle" tone={isTied ? 'lost' : 'ink'} strong>
        {isTied ? '=' : '<'}
      </Label>
      <Line from={{ x: box.x + 8, y: floor }} to={{ x: box.x + box.width - 8, y: floor }} />
      {workerRoom > 0 && (
        <Worker x={workerX} y={floor} scale={Math.min(workerRoom / WORKER_SIZE.width, 0.9)} mood="awake" />
      )}
      {!isNarrow && (
        <Label x={workerX} y={floor + 3} anchor="middle" tone="ink" strong>
          Worker
        </Label>
      )}
      {arrivals(state).map(({ id, ms }, turn) => {
        const rank = members.findIndex(({ member }) => member === id);
        return (
          <Fragment key={id}>
            <Label x={column(turn)} y={box.y + rows.names} anchor="middle">
              {id}
            </Label>
            <Tile x={column(turn)} y={box.y + rows.stamps} width={isNarrow ? 53 : 68} isTaken>
              {tieBreaker === 'counter' ? unpackPrioritized(members[rank]!.score).arrival : `${ms % 1000} ms`}
            </Tile>
            {!isSwapping && !isChanging && (
              <Trail
                points={drop(
                  { x: column(turn), y: box.y + rows.stamps + TILE_HEIGHT + 4 },
                  { x: column(rank), y: overhead },
                )}
                {...(turn === 0 && { tone: outcome.tone, weight: 3.5 })}
              />
            )}
            <Job
              name={id}
              x={column(rank)}
              y={floor}
              scale={scale}
              state={rank === 0 ? 'ready' : rank > turn ? 'kept' : 'waiting'}
              move={rank === 0 ? { route: over(overhead + 6), ms: 620 } : { delay: 170, ms: 200 }}
            />
            <Label x={column(turn)} y={floor + 3} anchor="middle">
              runs {ordinal(turn + 1)}
            </Label>
          </Fragment>
        );
      })}
      {!isChanging && <Verdict key={outcome.text} x={middle} y={box.y + rows.verdict} anchor="middle" {...outcome} />}
    </div>
  );
}
