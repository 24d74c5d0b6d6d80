import { MAIL } from '#emq/keys.ts';
import { Arrow, Dot, Handle, Job, KeyList, Label, Lane, Line, Worker } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { hourAndMinute } from '../shared/data/hours.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { EVERY, mostAtOnce, overlapsOf, runsOf, skippedSlots, SPAN } from './runs.ts';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

type Props = DrawingProps<CadenceState, CadenceActions>;
/** `x` maps Unix ms to px. */
type TimelineProps = Props & { readonly x: ScaleLinear<number, number> };

const SLOTS = 58;
const LANES = { top: 132, bottom: 276 };
const WORKER = LANES.bottom + 4;
const HANDLES = WORKER + 44;
export const HEIGHT = HANDLES + 68;

export function Drawing(props: Props): ReactNode {
  const { frame, act, width } = props;
  const { absence, length, concurrency } = frame.state;
  const x = scaleLinear([OPENS, OPENS + SPAN], [20, width]).clamp(true);
  const secondsFrom = (ms: number): TimelineProps['x'] => scaleLinear([0, 1], [x(ms), x(ms + 1000)]);
  const runs = runsOf(frame.state);
  const peak = mostAtOnce(runs);
  const lanes = { y: LANES.top, height: LANES.bottom - LANES.top };
  return (
    <>
      <Lane x={0} width={width} {...lanes} />
      {absence > 0 && (
        <Lane
          x={x(OPENS)}
          width={x(OPENS + absence) - x(OPENS)}
          {...lanes}
          tone="lost"
          label={x(OPENS + absence) > 80 && 'down'}
          hatched
          instant
        />
      )}
      {overlapsOf(runs)
        .filter(({ active }) => active === peak)
        .map(({ from, to, active }) => (
          <Fragment key={from}>
            <Lane x={x(from)} width={x(to) - x(from)} {...lanes} tone="lost" instant />
            {x(to) - x(from) > 14 && (
              <Label x={(x(from) + x(to)) / 2} y={LANES.bottom - 20} anchor="middle" tone="lost" strong>
                ×{active}
              </Label>
            )}
          </Fragment>
        ))}
      <Handle
        label="Worker downtime"
        text={`${absence / 1000} s`}
        {...cadence.actions.absence.params[0]}
        step={5}
        value={absence / 1000}
        scale={secondsFrom(OPENS)}
        y={HANDLES + 36}
        lineTo={LANES.top}
        width={140}
        onChange={(value) => act('absence', value)}
      >
        {absence === 0 ? 'add an outage' : `outage: ${absence / 1000} s`}
      </Handle>
      <Handle
        label="Run time"
        text={`${length / 1000} s`}
        {...cadence.actions.length.params[0]}
        step={5}
        value={length / 1000}
        scale={secondsFrom(OPENS + absence)}
        y={HANDLES}
        {...(absence + length < SPAN && { lineTo: LANES.top })}
        width={140}
        onChange={(value) => act('length', value)}
      >
        run takes {length / 1000} s
      </Handle>
      <Worker
        x={0}
        y={WORKER}
        width={width}
        height={36}
        tone={peak > 1 ? 'lost' : undefined}
        status={peak > 1 ? `${peak} runs overlap` : `concurrency ${concurrency}`}
        inline
      />
      <Runs {...props} x={x} />
      <Slots {...props} x={x} />
      <KeyList name={MAIL.repeat} members={frame.keys.sortedSet(MAIL.repeat)} marks={() => ({ head: true })} />
    </>
  );
}

function Slots({ frame: { state }, x, width, isNarrow }: TimelineProps): ReactNode {
  const skipped = skippedSlots(runsOf(state));
  return (
    <>
      <Label x={0} y={0} tone="due" strong>
        Due every minute
      </Label>
      {skipped.length > 0 && (
        <Label x={width} y={0} anchor="end" tone="lost" strong>
          {count(skipped.length, 'slot')} skipped
        </Label>
      )}
      <Line from={{ x: 0, y: SLOTS }} to={{ x: width, y: SLOTS }} weight={1} />
      {range(OPENS, OPENS + SPAN, EVERY).map((slot, index) => (
        <Fragment key={slot}>
          {(!isNarrow || index % 2 === 0) && (
            <Label x={x(slot)} y={SLOTS - 32} anchor="middle">
              {hourAndMinute(slot)}
            </Label>
          )}
          <Dot
            x={x(slot)}
            y={SLOTS}
            radius={11}
            tone={skipped.includes(slot) ? 'lost' : 'due'}
            hollow={!skipped.includes(slot)}
          >
            {skipped.includes(slot) ? '×' : index + 1}
          </Dot>
        </Fragment>
      ))}
    </>
  );
}

/** Every run on the timeline. Those that have started are filled. */
function Runs({ frame: { state }, x }: TimelineProps): ReactNode {
  const pitch = (LANES.bottom - LANES.top - 26) / state.concurrency;
  const height = Math.min(pitch - 4, 72);
  return runsOf(state).map(({ slot, taken, ended, lane }, index) => {
    const y = LANES.top + 6 + lane * pitch + (pitch - height) / 2;
    const width = Math.max(x(ended) - x(taken) - 2, 3);
    const number = (slot - OPENS) / EVERY + 1;
    const isLate = taken > slot;
    const tone = isLate ? 'arrival' : 'due';
    const hasRoom = width > 68;
    const shortName = width > 14 ? String(number) : '';
    return (
      <Fragment key={slot}>
        <Arrow
          from={{ x: x(slot), y: SLOTS }}
          to={{ x: x(taken), y: state.concurrency > 1 ? LANES.top : y - 2 }}
          tone={tone}
        />
        <Job
          name={hasRoom ? `run ${number}` : shortName}
          detail={hasRoom && height > 40 && (isLate ? `${(taken - slot) / 1000} s late` : 'on time')}
          x={x(taken)}
          {...{ y, width, height, tone }}
          look={index < state.runs.length ? 'filled' : undefined}
        />
      </Fragment>
    );
  });
}
