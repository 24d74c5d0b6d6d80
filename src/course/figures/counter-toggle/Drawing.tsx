import { MAIL } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import {
  Ghost,
  hop,
  JOB_SIZE,
  Sprite,
  Stamp,
  useEntrance,
  useIsUnderway,
  useLanded,
  Verdict,
  type Outcome,
} from '#ui/drawing/cast/index.ts';
import { Label, type Point } from '#ui/drawing/index.ts';
import { Formula, LineScene, Term, topOf, type LineGeometry } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized } from '../shared/drawings/prioritized.ts';
import { Arrivals } from './Arrivals.tsx';
import { compareNames } from './compare-names.ts';
import { Counter } from './Counter.tsx';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const HEIGHT = { wide: 410, narrow: 380 };
/** From this width, the machine and the verdict have a column beside the line. Below it, they share a row above. */
const COLUMN = { from: 660, width: 200 };
const ROW_HEIGHT = 56;

const VERDICTS: Readonly<Record<CounterToggleState['counter'], Outcome>> = {
  off: { text: 'Sorted by name', caption: 'The scores tie', tone: 'lost' },
  on: { text: 'Arrival order', caption: 'The scores rise', tone: 'success' },
};

const REFILLING: Outcome = { text: 'Adding again', caption: 'to an empty queue', tone: 'ink' };
/** For when the machine leaves too little room beside it. */
const SHORT_VERDICTS = { off: 'By name', on: 'In order', refilling: 'Refilling' };

/**
 * Each job drops from the row of arrivals to the back of the line. With the counter on, a stamp flies to it first, and
 * it stays there. With it off, the job pauses while the names are compared, and then hops over those that sort later.
 * Every flip after the first is one hop to the other order, and Play shows it in full.
 */
export function Drawing(props: DrawingProps<CounterToggleState, CounterToggleActions>): ReactNode {
  const { frame, act, isMidway, width, height, simple } = props;
  const { counter, arrivals, comparing, flips } = frame.state;
  const order = membersOf(frame.keys);
  const issued = Number(frame.keys.string(MAIL.pc) ?? 0);
  const isOn = counter === 'on';
  const settled = order.filter((member) => member !== comparing);

  const isRefilled = flips > 0;
  const isRefilling = isRefilled && frame.exchanges[0]?.command[0] === 'DEL';

  const hasColumn = width >= COLUMN.from;
  const middle = width - COLUMN.width / 2 - 14;
  const rowWidth = simple ? 104 : 136;
  const machine = hasColumn
    ? { x: middle - 60, y: 24, width: 120, height: 132 }
    : { x: width - rowWidth - 6, y: 7, width: rowWidth, height: 44 };
  const display = { x: machine.x + (hasColumn ? 60 : 62), y: machine.y + (hasColumn ? 52 : 12) };
  return (
    <>
      <Counter
        {...machine}
        isOn={isOn}
        value={issued}
        onChange={simple ? undefined : (checked) => act('counter', checked ? 'on' : 'off')}
      />
      <LineScene
        keys={{ set: MAIL.prioritized }}
        scores="composite"
        set={readPrioritized(frame.keys, countOvertakers(settled, arrivals))}
        arrivals={arrivals.map((member, index) => ({ member, arrival: index < issued ? index + 1 : undefined }))}
        paused={comparing === undefined ? undefined : { member: comparing, rank: order.length - 1 }}
        capacity={arrivals.length}
        levels={1}
        captions={simple ? undefined : 'scores'}
        area={hasColumn ? { width: width - COLUMN.width - 4 } : { y: ROW_HEIGHT, height: height - ROW_HEIGHT }}
        legend={
          simple ? (
            isOn && (
              <>
                <Term kind="arrival" /> number
              </>
            )
          ) : (
            <Formula hasArrival={isOn} />
          )
        }
      >
        {(line) => (
          <>
            <Arrivals {...line} isSettled={!isMidway} isRefilled={isRefilled} />
            {order.length + issued === 0 && <Deleted {...line} />}
            {issued > order.length && <FlyingStamp key={issued} {...line} number={issued} from={display} />}
            <Comparison {...line} order={order} comparing={comparing} />
            {(!isMidway || isRefilling) && (
              <Verdict
                // A new key removes the old verdict immediately, so that it never contradicts the switch.
                key={`${counter} ${isMidway}`}
                {...(isMidway ? REFILLING : VERDICTS[counter])}
                {...(width - rowWidth < 164 && { text: SHORT_VERDICTS[isMidway ? 'refilling' : counter] })}
                {...(hasColumn
                  ? { x: middle, y: line.measures.floor - 92, anchor: 'middle' }
                  : { x: 8, y: 8, anchor: 'start' })}
              />
            )}
          </>
        )}
      </LineScene>
    </>
  );
}

/** The outlines of the jobs that were in the line before it was emptied. */
function Deleted({ arrivals, measures: { floor, jobHeight, jobScale } }: LineGeometry): ReactNode {
  return (
    <div aria-hidden="true">
      <Label x={(arrivals[0]!.x + arrivals.at(-1)!.x) / 2} y={floor - jobHeight - 6} anchor="middle" strong>
        old jobs deleted
      </Label>
      {arrivals.map(({ member, x }) => (
        <Ghost key={member} x={x} y={floor} scale={jobScale}>
          ✗
        </Ghost>
      ))}
    </div>
  );
}

/** The newest number on its way from the machine. The job draws it from the moment it lands. */
function FlyingStamp({
  number,
  from,
  arrivals,
  measures,
}: LineGeometry & { readonly number: number; readonly from: Point }): ReactNode {
  const flight = useEntrance();
  const { x, y } = arrivals[number - 1]!;
  const corner = { x: x + (JOB_SIZE.width / 2) * measures.jobScale - 2, y: y - JOB_SIZE.height * measures.jobScale };
  return (
    useIsUnderway(flight) && (
      <Sprite
        {...corner}
        className="flying-stamp is-lead"
        move={{ from, route: hop(measures.isNarrow ? 6 : 28), ms: 720 }}
      >
        <Stamp number={number} />
      </Sprite>
    )
  );
}

interface ComparisonProps extends LineGeometry {
  readonly order: readonly string[];
  readonly comparing: string | undefined;
}

/** The letters that decide a tie, above the job that is waiting for the answer. */
function Comparison({ order, comparing, spots, measures }: ComparisonProps): ReactNode {
  const hasLanded = useLanded(comparing, comparing ?? '') === comparing;
  const spot = spots.find(({ member }) => member === comparing);
  if (!spot || !hasLanded) return null;
  const rank = Math.min(order.indexOf(spot.member), order.length - 2);
  return (
    <Sprite
      x={spot.x - measures.slot / 2}
      y={topOf(spot, measures) - 14}
      className="name-comparison"
      move={{ isCut: true }}
    >
      <p aria-hidden="true">{compareNames(toText(order[rank]!), toText(order[rank + 1]!))}</p>
    </Sprite>
  );
}
