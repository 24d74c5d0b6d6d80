import { MAIL } from '#emq/keys.ts';
import type { ReactNode } from 'react';
import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { clamped, scaleLinear } from '#ui/scale.ts';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { Axis, INSET, Past } from '#ui/Axis.tsx';
import { CHANGES, berlinDay, berlinHour } from './berlin.ts';
import { Lane, LANE, SLOT, SlotTime } from './Lane.tsx';
import {
  HALF_HOUR,
  IDS,
  cronOrInterval,
  slotsOf,
  spanOf,
  type CronOrIntervalActions,
  type CronOrIntervalState,
} from './scenario.ts';

type Props = PartProps<CronOrIntervalState, CronOrIntervalActions>;

const TOP = 28;
const BOTTOM = TOP + IDS.length * LANE;
const HEIGHT = BOTTOM + 50;
const { actions } = cronOrInterval;

function Drawing({ frame, act }: Props): ReactNode {
  const { change, now } = frame.state;
  const { from, to } = spanOf(change);
  const toX = clamped(scaleLinear([from, to], INSET), INSET);
  const nines = slotsOf('digest', { change, zone: 'berlin' }).filter((slot) => slot > from && slot < to);
  return (
    <Stage height={HEIGHT} onEmpty={(x) => act('now', Math.round((toX.invert(x) - from) / HALF_HOUR))}>
      <Past until={toX(now)} top={TOP} bottom={BOTTOM} />
      {nines.map((nine) => (
        <i key={nine} className="slot-nine" style={{ left: `${100 * toX(nine)}%`, top: TOP, height: BOTTOM - TOP }} />
      ))}
      {/* What it says gives way to the now line, which comes from the left. */}
      <div
        className="slot-change"
        data-side={now > CHANGES[change] ? 'left' : 'right'}
        style={{ left: `${100 * toX(CHANGES[change])}%`, height: BOTTOM }}
      >
        <span>{change === 'march' ? '2:00 → 3:00' : '3:00 → 2:00'}</span>
      </div>
      <Handle
        label="now"
        text={`${berlinDay(now)}, ${berlinHour(now)}`}
        {...actions.now.params[0]}
        value={(now - from) / HALF_HOUR}
        x={toX(now)}
        height={BOTTOM}
        flag={shortTime(now)}
        onChange={(halfHours) => act('now', halfHours)}
      />
      {IDS.map((id, index) => (
        <Lane key={id} id={id} top={TOP + index * LANE} state={frame.state} toX={toX} />
      ))}
      <MemberList dataKey={MAIL.repeat} label={`${MAIL.repeat}, by score`}>
        {frame.keys.sortedSet(MAIL.repeat).map(({ member, score }, rank) => {
          const lane = IDS.findIndex((id) => id === member);
          const at = { x: toX(score), y: TOP + lane * LANE + SLOT };
          return (
            <Member key={member} member={member} score={score} at={at} head={rank === 0}>
              <i className="dot" />
              <SlotTime isBeyond={score > to}>{score > to ? shortTime(score) : berlinHour(score)}</SlotTime>
            </Member>
          );
        })}
      </MemberList>
      <Axis
        scale={toX}
        ticks={nines.map((value) => ({ value, label: `${berlinDay(value).slice(0, 3)} 9:00` }))}
        y={BOTTOM}
        grip={toX(now)}
      />
      <StageLabel at={{ x: 0, y: BOTTOM + 28 }}>Hollow: the next run, as {MAIL.repeat} has it</StageLabel>
    </Stage>
  );
}

/** `Sun 09:00` */
function shortTime(ms: number): string {
  return `${berlinDay(ms).slice(0, 3)} ${berlinHour(ms)}`;
}

function Actions({ frame, act }: Props): ReactNode {
  const [head] = frame.keys.sortedSet(MAIL.repeat);
  return (
    <Button main onClick={() => act('next')} disabled={head!.score > spanOf(frame.state.change).to}>
      Next run
    </Button>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { change, zone } = frame.state;
  return (
    <>
      <Choice
        label="The clocks go"
        options={actions.change.params[0].labels}
        value={change}
        onChange={(value) => act('change', value)}
      />
      <Choice
        label="tz"
        options={actions.zone.params[0].labels}
        value={zone}
        onChange={(value) => act('zone', value)}
      />
    </>
  );
}

export default defineFigure(cronOrInterval, {
  title: 'At nine, or every 24 hours',
  caption:
    'Three schedules over a weekend on which Berlin changes its clocks. Try this: drag now to Monday, and compare the hours.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
