import { fireTime, unpackPrioritized } from '#emq/scores.ts';
import type { ReactNode } from 'react';
import type { ScoredMember } from '#redis/index.ts';
import { scaleLinear } from '#ui/scale.ts';
import { Axis, INSET, MemberDot, MemberMark, Past } from '#ui/Axis.tsx';
import { Button, Choice } from '#ui/controls/index.ts';
import { Crowd } from '#ui/Crowd.tsx';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { CLOSES, OPENS } from '../jobs.ts';
import { Member, MemberList, Stage, StageLabel, type Place } from '#ui/Stage.tsx';
import { clockTime } from '#ui/words.ts';
import { MAILS, NOW, keyOf, twoReadings, type TwoReadingsActions, type TwoReadingsState } from './scenario.ts';

type Props = PartProps<TwoReadingsState, TwoReadingsActions>;

const ROW = 30;
const TOP = 34;
const BOTTOM = TOP + MAILS.length * ROW + 8;
const HEIGHT = BOTTOM + 28;
/** Room below the lowest member's place, so that its dot stands on the axis. */
const DOT = 18;
/** With more members than this their words would lie on one another: then they are a crowd, and so many have names. */
const MAX_NAMED = 6;
const NEAREST = 6;
/** From one job of a crowd to the next so many px down, so that they spread. */
const CROWD_STEP = 61;

const { actions } = twoReadings;

const toTimeX = scaleLinear([OPENS, CLOSES], INSET);
const TIERS = [1, 2, 3, 4];
const toTierX = scaleLinear([1, TIERS.length], INSET);

/** The ends of the axis are whole minutes, and a phone has no room for their seconds. */
function minute(ms: number): string {
  return clockTime(ms).replace(/:00$/, '');
}

const AXES = {
  delayed: {
    scale: toTimeX,
    ticks: [
      { value: OPENS, label: minute(OPENS) },
      { value: NOW, label: clockTime(NOW) },
      { value: CLOSES, label: minute(CLOSES) },
    ],
    toX: (score: number) => toTimeX(fireTime(score)),
  },
  prioritized: {
    scale: toTierX,
    ticks: TIERS.map((tier) => ({ value: tier, label: `tier ${tier}` })),
    toX: (score: number) => toTierX(unpackPrioritized(score).tier),
  },
};

function Drawing({ frame, guess }: Props): ReactNode {
  const { reading } = frame.state;
  const key = keyOf(reading);
  const { scale, ticks, toX } = AXES[reading];
  const members = frame.keys.sortedSet(key);
  const areNamed = members.length <= MAX_NAMED;
  const shown = areNamed ? members : members.slice(0, NEAREST);
  const placeOf = ({ member, score }: ScoredMember): Place => ({
    x: toX(score),
    y: TOP + ((Number(member.slice('job-'.length)) * CROWD_STEP) % (BOTTOM - DOT - TOP)),
  });
  return (
    <Stage height={HEIGHT}>
      <StageLabel at={{ x: 0, y: 0 }}>
        {key}
        {!areNamed && `: ${members.length} emails, the first with its name`}
      </StageLabel>
      {reading === 'delayed' && <Past until={toTimeX(NOW)} top={TOP - 6} bottom={BOTTOM} />}
      {!areNamed && (
        <Crowd
          height={BOTTOM}
          groups={[{ colour: '--not-due', members: members.slice(NEAREST), placeOf, hollow: true }]}
        />
      )}
      <Axis scale={scale} ticks={ticks} y={BOTTOM} />
      <MemberList
        dataKey={key}
        label={`${key}, by score${areNamed ? '' : `, the first ${NEAREST} of ${members.length}`}`}
      >
        {shown.map(({ member, score }, rank) => {
          const at = areNamed ? { x: toX(score), y: TOP + rank * ROW } : placeOf({ member, score });
          const isHead = rank === 0;
          return (
            <Member
              key={member}
              member={member}
              score={score}
              at={at}
              head={isHead && !guess}
              due={reading === 'delayed' && fireTime(score) <= NOW}
              isTiny={!areNamed && !isHead}
              {...(reading === 'prioritized' && { tier: unpackPrioritized(score).tier })}
            >
              {areNamed || isHead ? (
                <MemberMark name={member} x={at.x} score={score} note={isHead && !guess ? 'first' : undefined} />
              ) : (
                <MemberDot name={member} score={score} />
              )}
            </Member>
          );
        })}
      </MemberList>
    </Stage>
  );
}

/** The main action is what the reader has not seen yet: first the other order, then who leaves by it. */
function Actions({ frame, act }: Props): ReactNode {
  const { reading } = frame.state;
  const other = reading === 'delayed' ? 'prioritized' : 'delayed';
  return (
    <>
      <Button main={reading === 'delayed'} onClick={() => act('reading', other)} style={{ width: '10em' }}>
        Sort by {actions.reading.params[0].labels[other]}
      </Button>
      <Button main={reading === 'prioritized'} onClick={() => act('take')}>
        Send the next mail
      </Button>
    </>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  return (
    <Choice
      label="Mails"
      options={actions.jobs.params[0].labels}
      value={frame.state.size}
      onChange={(value) => act('jobs', value)}
    />
  );
}

export default defineFigure(twoReadings, {
  title: 'One sorted set, two readings',
  caption: 'Six emails, the smallest score first. Try this: sort by urgency.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
