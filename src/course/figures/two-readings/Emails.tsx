import {
  drop,
  Ghost,
  hop,
  Job,
  JOB_SIZE,
  shorten,
  stateOnceTaken,
  stateWhileWaiting,
  useEntrance,
  useIsUnderway,
  useLanded,
  type JobLook,
  type Move,
  type Route,
} from '#ui/drawing/cast/index.ts';
import { Label, Path } from '#ui/drawing/index.ts';
import { Plinth } from '#ui/drawing/scenes/line/parts.ts';
import { placement, useStage } from '#ui/drawing/stage-context.ts';
import { clockTime, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import type { Job as Email } from '../shared/data/jobs.ts';
import { descend, ORDERS, spotAt, type Layout } from './layout.ts';
import { JOBS_OF, URGENT, type Reading, type TwoReadingsState } from './scenario.ts';

/**
 * When each job sets off and how long it travels, in ms and in due order. The two that swap ends go first, and each
 * later job stays clear of those that have landed.
 */
const FLIGHTS = [
  { delay: 1100, ms: 700 },
  { delay: 1650, ms: 550 },
  { delay: 2100, ms: 380 },
  { delay: 2250, ms: 420 },
  { delay: 2350, ms: 380 },
  { delay: 0, ms: 1050 },
];
const TOTAL_MS = 2730;
/** The way back plays in reverse, in this share of the time. */
const REWIND = 0.7;
const TAKE_MS = 800;

interface EmailsProps {
  readonly state: TwoReadingsState;
  readonly head: string | undefined;
  readonly layout: Layout;
}

/** The six named jobs. Each has a pin on the timeline and a plinth in the line, and stands on one of them. */
export function Emails(props: EmailsProps): ReactNode {
  return JOBS_OF.few.map((email) => <Traveller key={email.id} email={email} {...props} />);
}

function Traveller({ email, state, head, layout }: EmailsProps & { readonly email: Email }): ReactNode {
  const { reading, now, taken, lateness } = state;
  const { time, line, lanes, placeOf } = layout;
  const { id, due, tier } = email;
  const turn = taken.indexOf(id) + 1;
  const wasTaken = useLanded(turn > 0, String(turn > 0), id);
  const isFinished = turn > 0 && turn < taken.length;
  const isGone = useLanded(isFinished) && isFinished;
  const isSettled = useLanded(reading) === reading;
  const isHead = id === head && reading === 'prioritized';
  const hasLandedAsHead = useLanded(isHead, String(isHead), id);
  const stage = useStage();
  const pin = placeOf(email, 'delayed');
  const tall = line.jobHeight + (pin.isStacked ? 0 : line.lineHeight);
  const { isRaised, isStacked, ...place } = placeOf(email, reading);

  function chooseLook(): JobLook {
    const { scale } = place;
    if (turn > 0)
      return { state: stateOnceTaken(lateness), scale, label: time.isNarrow ? shorten(id, 58, 13) : id, nudge: 0 };
    const size = id === head ? layout.headLook(email, reading) : { scale };
    if (reading === 'prioritized')
      return { state: isHead ? 'ready' : 'waiting', ...size, detail: isRaised && '\u00A0' };
    const late = (now - due) / 1000;
    const text = late > 0 ? `${late} s late` : clockTime(due);
    const detail = !isStacked && <span data-tone={late > 0 ? 'lost' : 'due'}>{text}</span>;
    return { state: stateWhileWaiting(now - due), ...size, detail };
  }

  function chooseMove(): Move {
    // The jobs with priority 2 are almost above their plinths already.
    const down = tier === 2 && turn === 0 ? drop : descend(lanes.jobs);
    const up: Route = (from, to) => down(to, from).toReversed();
    if (turn > 0 && wasTaken) return { ms: 300 };
    if (turn > 0) return { route: reading === 'delayed' ? down : hop(30), ms: TAKE_MS };
    if (wasTaken) return { isCut: true };
    if (isSettled) return {};
    const { delay, ms } = FLIGHTS[ORDERS.delayed.indexOf(email)]!;
    if (reading === 'prioritized') return { route: down, delay, ms };
    return { route: up, delay: (TOTAL_MS - delay - ms) * REWIND, ms: ms * REWIND };
  }

  return (
    <>
      {!pin.isStacked && <Path d={`M${pin.x},${pin.y - 2}V${time.axis}m-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0`} weight={2} />}
      <div aria-hidden="true">
        {reading === 'delayed' && due === now && (
          // Keeps the now line from cutting through the job.
          <div
            className="job-pad is-due"
            style={placement({ x: pin.x - 2, y: pin.y - tall, width: 4, height: tall }, stage)}
          />
        )}
        <Plinth
          spot={spotAt(placeOf(email, 'prioritized'), id, tier)}
          measures={line}
          move={{ instant: true }}
          isMuted={!(isHead && hasLandedAsHead)}
        />
        {(['delayed', 'prioritized'] as const).map(
          (side) =>
            (side !== reading || turn > 0) && (
              <Outline key={side} email={email} side={side} layout={layout} turn={side === reading ? turn : 0} />
            ),
        )}
      </div>
      {!isGone && (
        <Job
          name={id}
          {...place}
          {...(turn > 0 && { x: line.worker.x, y: line.worker.top })}
          {...chooseLook()}
          isMarked={id === URGENT}
          isLeaving={isFinished}
          move={chooseMove()}
        />
      )}
    </>
  );
}

interface OutlineProps {
  readonly email: Email;
  readonly side: Reading;
  readonly layout: Layout;
  /** When the worker took the job, counting from 1, or else 0. */
  readonly turn: number;
}

/** A position that a job is not in, with its rank if that is on the timeline. It appears once the job has landed elsewhere. */
function Outline({ email, side, layout: { placeOf, line }, turn }: OutlineProps): ReactNode {
  const { x, y, scale, nudge, isRaised, isStacked } = placeOf(email, side);
  const hasTime = side === 'delayed' && !isStacked;
  const top = y - JOB_SIZE.height * scale - (isRaised || hasTime ? 2 : 1) * line.lineHeight - 2;
  // Other jobs still have to pass over an outline in the line, so it waits for them all.
  return (
    !useIsUnderway(useEntrance(), side === 'delayed' ? email.id : undefined) && (
      <>
        <Ghost x={x} y={y} scale={scale}>
          {turn > 0 ? <b data-tone="success">✓</b> : side === 'delayed' && ordinal(ORDERS[side].indexOf(email) + 1)}
        </Ghost>
        <Label x={x + nudge} y={top} anchor="middle">
          <div className="nameplate">
            {email.id === URGENT ? <b>{email.id}</b> : <div>{email.id}</div>}
            {hasTime && clockTime(email.due)}
          </div>
        </Label>
      </>
    )
  );
}
