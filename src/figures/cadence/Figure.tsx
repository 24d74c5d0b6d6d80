import { MAIL } from '#emq/keys.ts';
import { numbersIn } from '#replay/index.ts';
import type { ReactNode } from 'react';
import { Button, ButtonGroup, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { clamped, scaleLinear } from '#ui/scale.ts';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { Axis, INSET } from '#ui/Axis.tsx';
import { clockTime } from '#ui/words.ts';
import { OPENS } from '../jobs.ts';
import './cadence.css';
import { MINUTE, SPAN, runsOf, skippedSlots } from './runs.ts';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

type Props = PartProps<CadenceState, CadenceActions>;

/** Where things are, in px from the top: when a worker comes, the slots, the worker's places, the axis. */
const ABSENCE = 4;
const SLOTS = 56;
const PLACES = 108;
const PLACE = 28;
const AXIS = PLACES + 3 * PLACE;
const HEIGHT = AXIS + 38;
/** By how much a drag moves an end, in s. */
const DRAG_STEP = 5;
const { actions } = cadence;
const [lengths] = actions.length.params;
const [absences] = actions.absence.params;
const toX = clamped(scaleLinear([OPENS, OPENS + SPAN], INSET), INSET);

function Drawing({ frame, act }: Props): ReactNode {
  const { runs, absence, length } = frame.state;
  const [entry] = frame.keys.sortedSet(MAIL.repeat);
  const next = runsOf(frame.state)[runs.length];
  const firstEnd = OPENS + absence + length;
  const drawn = next ? [...runs, next] : runs;
  return (
    <Stage height={HEIGHT}>
      <Stretch kind="absence" from={OPENS} to={OPENS + absence} y={ABSENCE + 9} />
      <span className="cadence-comes" style={{ left: place(OPENS + absence), top: ABSENCE + 4 }}>
        a worker comes
      </span>
      <Handle
        label="A worker comes"
        text={clockTime(OPENS + absence)}
        {...RANGE}
        value={absence / 1000}
        x={toX(OPENS + absence)}
        top={ABSENCE}
        height={14}
        onChange={(seconds) => act('absence', Math.min(seconds, absences.max))}
      />
      <StageLabel at={{ x: 0, y: SLOTS - 18 }}>the slots, and the next in {MAIL.repeat}</StageLabel>
      {runs.map(({ slot }) => (
        <i key={slot} className="cadence-slot" style={{ left: place(slot), top: SLOTS }} />
      ))}
      {skippedSlots(runs).map((slot) => (
        <i key={slot} className="cadence-slot" data-skipped style={{ left: place(slot), top: SLOTS }} />
      ))}
      <svg
        className="cadence-ways"
        viewBox={`0 0 1 ${HEIGHT}`}
        preserveAspectRatio="none"
        style={{ height: HEIGHT }}
        aria-hidden="true"
      >
        {drawn.map(({ slot, taken, place: at }) => (
          <path key={slot} d={`M${toX(slot)} ${SLOTS + 18}L${toX(taken)} ${PLACES + at * PLACE}`} />
        ))}
      </svg>
      {drawn.map(({ slot, taken, ended, place: at }, index) => (
        <Stretch key={slot} kind={index < runs.length ? 'run' : 'next'} from={taken} to={ended} y={PLACES + at * PLACE}>
          {index + 1}
        </Stretch>
      ))}
      <MemberList dataKey={MAIL.repeat} label={`${MAIL.repeat}, by score`}>
        <Member member={entry!.member} score={entry!.score} at={{ x: toX(entry!.score), y: SLOTS }} head>
          <i className="dot" />
          <span className="cadence-next" data-side={toX(entry!.score) > 0.7 ? 'left' : undefined}>
            {entry!.member} {clockTime(entry!.score).slice(0, 5)}
          </span>
        </Member>
      </MemberList>
      <Handle
        label="The first run ends"
        text={clockTime(firstEnd)}
        {...RANGE}
        value={(absence + length) / 1000}
        x={toX(firstEnd)}
        top={PLACES}
        height={AXIS - PLACES}
        onChange={(seconds) => act('length', lengthUntil(seconds, absence))}
      />
      <Axis scale={toX} ticks={TICKS} y={AXIS} grip={toX(firstEnd)} />
      {/* Below the grip, towards the side that has room. */}
      <div
        className="stage-label"
        style={{
          top: AXIS + 20,
          [toX(firstEnd) < 0.5 ? 'left' : 'right']:
            `max(0%, ${100 * Math.min(toX(firstEnd), 1 - toX(firstEnd))}% - 15px)`,
        }}
      >
        a run takes {length / 1000} s
      </div>
    </Stage>
  );
}

/** Where a moment is, as CSS has it. */
function place(ms: number): string {
  return `${100 * toX(ms)}%`;
}

/** What both handles move over: the whole drawing, in s. */
const RANGE = { min: 0, max: SPAN / 1000, step: DRAG_STEP };
const TICKS = [0, 2, 4, 6, 8].map((minutes) => ({
  value: OPENS + minutes * MINUTE,
  label: clockTime(OPENS + minutes * MINUTE).slice(0, 5),
}));

/** How long runs are when the first one ends there, in s. */
function lengthUntil(end: number, absence: number): number {
  return Math.min(Math.max(end - absence / 1000, lengths.min), lengths.max);
}

interface StretchProps {
  readonly kind: 'absence' | 'run' | 'next';
  /** In Unix ms. */
  readonly from: number;
  readonly to: number;
  /** In px. */
  readonly y: number;
  readonly children?: ReactNode;
}

/** A stretch of this share of the width has room for its number on a phone. */
const NUMBERED = 0.05;

/** A time from one moment to another. */
function Stretch({ kind, from, to, y, children }: StretchProps): ReactNode {
  const width = toX(to) - toX(from);
  return (
    <div
      className="cadence-stretch"
      data-kind={kind}
      style={{ left: place(from), width: `${100 * width}%`, top: y }}
      aria-hidden="true"
    >
      {width > NUMBERED && children}
    </div>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const { runs } = frame.state;
  return (
    <Button main onClick={() => act('take')} disabled={runs.length === runsOf(frame.state).length}>
      Next run
    </Button>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { length, absence, concurrency } = frame.state;
  return (
    <>
      <ButtonGroup label="Concurrency">
        {numbersIn(actions.concurrency.params[0]).map((number) => (
          <Button
            key={number}
            aria-pressed={number === String(concurrency)}
            onClick={() => act('concurrency', Number(number))}
          >
            {number}
          </Button>
        ))}
      </ButtonGroup>
      <NumberField
        label="a run takes, in s"
        {...lengths}
        value={length / 1000}
        onChange={(seconds) => act('length', seconds)}
      />
      <NumberField
        label="no worker for, in s"
        {...absences}
        value={absence / 1000}
        onChange={(seconds) => act('absence', seconds)}
      />
    </>
  );
}

export default defineFigure(cadence, {
  title: 'From slot to slot',
  caption:
    'A job that is to run every minute, and what one worker makes of it. Try this: drag the end of the first run.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
