import { toText } from '#engine/redis/index.ts';
import { useState, type ReactNode } from 'react';
import { Job, useChange, useIsUnderway, useLanded, Verdict, Worker, type Outcome } from '../../cast/index.ts';
import { DragInput } from '../../DragInput.tsx';
import { Label } from '../../Label.tsx';
import { useStage } from '../../stage-context.ts';
import type { Rect } from '../../types.ts';
import { ExitArrow, OvertakingArrow } from './Arrows.tsx';
import { Signs, Sum } from './captions.tsx';
import { choreograph, type Part } from './choreography.ts';
import { Floor } from './Floor.tsx';
import { createScoreFormat } from './format-score.ts';
import { Gaps } from './Gaps.tsx';
import './line.css';
import { LineKeys, type LineKeyNames } from './LineKeys.tsx';
import { growShelf, measureLine, type Measures } from './measures.ts';
import { Plinth } from './Plinth.tsx';
import { PopOrder } from './PopOrder.tsx';
import { Spotlight } from './Spotlight.tsx';
import { arrange, isQueued } from './spots.ts';
import type { LineContents, Ranked, Spot } from './types.ts';
import { useVisit } from './use-visit.ts';

/** What a figure needs in order to add something to the line. */
export interface LineGeometry {
  readonly measures: Measures;
  readonly spots: readonly Spot[];
  /** The row of arrivals, including the jobs that have left it. */
  readonly arrivals: readonly Spot[];
}

interface LineSceneProps extends LineContents {
  readonly keys: LineKeyNames;
  /** Whether plinths are made of priorities and arrival numbers, or are plain scores. */
  readonly scores: 'composite' | 'plain';
  /** A line on the floor that explains a composite score. Write its two terms with `Term`. */
  readonly legend?: ReactNode;
  /** If `subject` changes, the previous verdict disappears immediately instead of staying until the landing. */
  readonly verdict?: (Outcome & { readonly subject?: string }) | undefined;
  /** Lets the reader drag each priority or plain score, from 1 to `levels`. */
  readonly drag?: {
    readonly onChange: (member: string, level: number) => void;
    /** The job whose handle stands out, and whether dragging it is the figure's main action. */
    readonly featured?: { readonly member: string; readonly isMain?: boolean };
  };
  /** What to call the jobs that have left. Defaults to `Taken`, because a pop does not run a job. */
  readonly shelf?: 'Taken' | 'Finished';
  /** Defaults to the whole stage. */
  readonly area?: Partial<Rect> | undefined;
  /** Draws what the figure adds, behind the jobs. */
  readonly children?: (geometry: LineGeometry) => ReactNode;
}

/** Jobs queue for the worker, each standing on its score. The scene acts out whatever changes between two frames. */
export function LineScene({
  keys,
  scores,
  legend,
  verdict,
  drag,
  shelf = 'Taken',
  area,
  children,
  ...given
}: LineSceneProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  // A job that is being dragged stays under the pointer, and goes to its new rank when it is let go.
  // The gaps stay as they were when it was picked up, so that it does not shift sideways.
  const [held, setHeld] = useState<Ranked & { readonly revealed: string }>();
  // A job in a gap keeps its slider, and comes out of the gap while that has the focus.
  const [revealed, setRevealed] = useState<string>();
  const contents = {
    ...given,
    revealed: held?.revealed ?? revealed ?? given.revealed,
    paused: held ?? given.paused,
    isHeld: held !== undefined,
  };
  const { set, taken = [], moved, paused, exit } = contents;
  const line = measureLine({ x: 0, y: 0, width, height, ...area }, isNarrow, contents, scores === 'composite');
  const running = useVisit(taken);
  const isWorkerOccupied = useLanded(running !== undefined, running ?? '', running);
  // The shelf grows only once the last job has landed, so that its rows stay out of that job's way.
  const isEnding = contents.popped !== undefined && running === undefined;
  const hasEnded = useLanded(isEnding);
  const measures = isEnding && (hasEnded || isWorkerOccupied) ? growShelf(line, hasEnded) : line;
  const { spots, gaps, arrivals } = arrange(contents, measures, running);

  const mover = (paused ?? moved)?.member;
  const change = useChange({ spots, mover }, spots.map(({ member, zone, x, y }) => [member, zone, x, y]).join());
  const isMoving = useIsUnderway(change);
  const before = isMoving ? change!.earlier : { spots, mover };
  const parts = choreograph(before.spots, spots, measures, [mover, before.mover]);
  const finished = useLanded(spots.filter(({ zone }) => zone === 'shelf').length);
  // The shelf's heading shares its row with the wait list or the verdict, so a small stage drops its last word.
  const shelfSuffix = width < (line.list ? 600 : 370) ? '' : ` ${shelf.toLowerCase()}`;

  const isHeadInDoubt = held !== undefined && spots.find(isQueued)?.member !== set[0]?.member;

  const standing = parts.flatMap(({ base }) => base?.plinth?.job.score ?? []);
  const head = spots.find(({ zone, look }) => zone === 'set' && look.note);
  const formatScore =
    contents.captions === 'scores' ? createScoreFormat(standing, measures.slot - (isNarrow ? 12 : 4)) : undefined;
  const moveOf = ({ spot, move }: Part): Part['move'] => (spot.member === held?.member ? { instant: true } : move);

  const folded = spots
    .filter((spot) => drag && spot.isHidden && spot.plinth && !parts.some((part) => part.spot === spot && part.base))
    .map((spot): Part => ({ spot, move: { instant: true }, isLeaving: true, base: spot }));
  const plinths = [...parts, ...folded].toSorted((a, b) => spots.indexOf(a.spot) - spots.indexOf(b.spot));

  const pickUp = (member: string): typeof held => ({
    member,
    rank: set.findIndex((job) => job.member === member),
    revealed: revealed ?? (moved ?? set[0]!).member,
  });

  function drawPlinth(part: Part): ReactNode {
    const { base, spot, isLeaving } = part;
    if (!base) return null;
    const { member, score, priority, plinth } = base.plinth!.job;
    const isSinking = isLeaving || base !== spot;
    const featured = drag?.featured?.member === member ? drag.featured : undefined;
    return (
      <Plinth
        key={member}
        spot={base}
        measures={measures}
        move={moveOf(part)}
        isSinking={isSinking}
        isMuted={plinth?.isMuted ?? (exit !== undefined && !base.look.note)}
        isFolded={Boolean(base.isHidden)}
        onFocusChange={(hasFocus) => setRevealed(hasFocus && base.isHidden ? member : undefined)}
        caption={
          contents.captions === 'sums' ? (
            <Sum
              job={base.plinth!.job}
              slot={measures.slot}
              total={base.look.note ? 'head' : base.look.isMarked ? 'focus' : undefined}
            />
          ) : (
            (plinth?.caption ?? formatScore?.(score))
          )
        }
        emphasis={featured && (featured.isMain ? 'main' : 'outlined')}
      >
        {drag && spot.plinth && spots.includes(spot) && (
          <DragInput
            label={`${priority === undefined ? 'Score' : 'Priority'} of ${toText(member)}`}
            text={String(priority ?? score)}
            value={Math.min(priority ?? score, contents.levels)}
            min={1}
            max={contents.levels}
            scale={measures.levels}
            axis="y"
            firstDrag={featured && 'down'}
            onChange={(level) => drag.onChange(member, level)}
            onDraggingChange={(isHeld) => setHeld(isHeld ? pickUp(member) : undefined)}
          />
        )}
      </Plinth>
    );
  }

  return (
    <>
      <LineKeys names={keys} {...contents} />
      <Spotlight head={head?.isHidden ? undefined : head} measures={measures} />
      <Floor measures={measures} legend={legend} isHighestFirst={given.isHighestFirst} />
      {children?.({ measures, spots, arrivals })}
      <div aria-hidden="true">
        {contents.captions === 'sums' && <Signs spots={spots} measures={measures} />}
        <Gaps gaps={gaps} measures={measures} />
        {measures.shelf.isGrown && <PopOrder spots={spots} measures={measures} />}
        {finished > 0 && measures.shelf.rows > 0 && !measures.shelf.isGrown && (
          <Label x={measures.shelf.x - 14} y={measures.shelf.top - 21}>
            {finished > line.shelf.rows ? `Last ${line.shelf.rows} of ${finished}${shelfSuffix}` : shelf}
          </Label>
        )}
        {exit && !isWorkerOccupied && !isHeadInDoubt && (
          <ExitArrow head={spots.find(isQueued)} measures={measures} words={exit} isInUse={running !== undefined} />
        )}
        {(held || isMoving || moved?.from === undefined) &&
          drawOvertaking(contents, held, { spots, measures, arrivals })}
      </div>
      <Worker
        x={measures.worker.x}
        y={measures.floor}
        scale={measures.worker.scale}
        mood={isWorkerOccupied && running ? 'busy' : 'awake'}
      />
      {plinths.map(drawPlinth)}
      {parts.map((part) => (
        <Job
          key={part.spot.member}
          name={toText(part.spot.member)}
          x={part.spot.x}
          y={part.spot.y}
          {...part.spot.look}
          move={moveOf(part)}
          isLeaving={part.isLeaving}
        />
      ))}
      {verdict && !held && (
        <Verdict
          key={verdict.subject}
          x={width - (isNarrow ? 10 : 18)}
          y={measures.area.y + (isNarrow ? 7 : 10)}
          anchor="end"
          {...verdict}
        />
      )}
    </>
  );
}

/**
 * The arrow of the job that is being dragged to another rank, or else of the job that is overtaking others. Only a new
 * job's arrow should outlast the move, because any other would then start at the job that took its place.
 */
function drawOvertaking(
  { set, moved, paused }: LineContents,
  held: Ranked | undefined,
  geometry: LineGeometry,
): ReactNode {
  const { spots, measures } = geometry;
  const member = (held ?? moved)?.member;
  const queue = spots.filter(({ zone }) => zone === 'set');
  const mover = queue.find((spot) => spot.member === member && !spot.isHidden);
  if (!mover || (paused && !held)) return null;
  const atRank = (rank: number): number => (queue[rank] ?? queue.at(-1)!).x;
  if (held) {
    const x = atRank(set.findIndex((job) => job.member === member));
    const between = x + (Math.sign(x - mover.x) * measures.slot) / 2;
    return x !== mover.x && <OvertakingArrow {...geometry} mover={mover} from={mover.x} to={between} />;
  }
  const offstage = mover === queue.at(-1) ? mover.x : measures.area.x + measures.area.width + measures.slot;
  const from = moved!.from === undefined ? offstage : atRank(moved!.from);
  return from !== mover.x && <OvertakingArrow {...geometry} mover={mover} from={from} to={mover.x} />;
}
