import { MAIL } from '#emq/keys.ts';
import { MAX_PRIORITY, SCORES_PER_TIER } from '#emq/scores.ts';
import type { ScoredMember } from '#redis/index.ts';
import type { ReactNode } from 'react';
import { Chip } from '#ui/Chip.tsx';
import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { scaleLinear } from '#ui/scale.ts';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { Axis, INSET } from '#ui/Axis.tsx';
import './edge-of-the-double.css';
import {
  JOBS,
  REACH,
  TIERS,
  counterOf,
  edgeOfTheDouble,
  exactScoreOf,
  tiesWithAnother,
  type EdgeActions,
  type EdgeState,
} from './scenario.ts';

type Props = PartProps<EdgeState, EdgeActions>;

const ROW = 25;
const LINE = 36;
/** From one handle to the next. */
const GAP = 72;
const LIST = 2 * GAP;
const SET = LIST + 44;
const HEIGHT = SET + JOBS.length * ROW;
const EDGE = MAX_PRIORITY + 1;
const { actions } = edgeOfTheDouble;
const tierX = scaleLinear([TIERS.min, TIERS.max], INSET);
const reachX = scaleLinear([REACH.min, REACH.max], INSET);
const LAST = JOBS.at(-1)!;

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { tier, reach } = frame.state;
  const members = frame.keys.sortedSet(MAIL.prioritized);
  return (
    <Stage height={HEIGHT}>
      <Beyond from={tierX(EDGE - 0.5)} top={0} handle={tierX(tier)}>
        scores step by 2
      </Beyond>
      <Axis
        scale={tierX}
        ticks={[TIERS.min, TIERS.max].map((value) => ({ value, label: near(value, EDGE, '2²¹') }))}
        y={LINE}
        grip={tierX(tier)}
      />
      <Handle
        label="tier"
        text={String(tier)}
        {...TIERS}
        value={tier}
        x={tierX(tier)}
        height={LINE}
        flag={`tier ${near(tier, EDGE, '2²¹')}`}
        onChange={(value) => act('tier', value)}
      />
      <Beyond from={reachX(1.5)} top={GAP} handle={reachX(reach)}>
        arrivals start at 0 again
      </Beyond>
      <Axis
        scale={reachX}
        ticks={[REACH.min, REACH.max].map((value) => ({ value, label: lastCounter(value) }))}
        y={GAP + LINE}
        grip={reachX(reach)}
      />
      <Handle
        label={`INCR’s reply to ${LAST}`}
        text={lastCounter(reach)}
        {...REACH}
        value={reach}
        x={reachX(reach)}
        top={GAP}
        height={LINE}
        flag={`${LAST} gets ${lastCounter(reach)}`}
        onChange={(value) => act('reach', value)}
      />
      <StageLabel at={{ x: 0, y: LIST }}>{MAIL.prioritized}</StageLabel>
      <div className="edge-rung edge-heads" style={{ top: LIST + 22 }} aria-hidden="true">
        <span />
        <span>INCR replied</span>
        <span>tier × 2³² + arrival</span>
        <span />
        <span>the score it gets</span>
      </div>
      <MemberList dataKey={MAIL.prioritized} label={`${MAIL.prioritized}, by score`}>
        {members.map((scored, rank) => (
          <Member key={scored.member} {...scored} at={{ x: 0, y: SET + rank * ROW }} head={!guess && rank === 0}>
            <Rung {...scored} state={frame.state} ties={tiesWithAnother(scored.member, members)} />
          </Member>
        ))}
      </MemberList>
    </Stage>
  );
}

interface RungProps extends ScoredMember {
  readonly state: EdgeState;
  readonly ties: boolean;
}

/** One job: what its score should be, and what a double makes of it. */
function Rung({ member, score, state, ties }: RungProps): ReactNode {
  const exact = exactScoreOf(member, state);
  return (
    <span className="edge-rung">
      <Chip>{member}</Chip>
      <span>{near(counterOf(member, state.reach), SCORES_PER_TIER, '2³²')}</span>
      <span data-rounded={exact !== BigInt(score) || undefined}>{String(exact)}</span>
      <em>{ties && 'ties'}</em>
      <span>{score}</span>
    </span>
  );
}

interface BeyondProps {
  /** Where the edge is, as a fraction of the width. */
  readonly from: number;
  /** In px. */
  readonly top: number;
  /** Where the handle is: the words stand at the other end. */
  readonly handle: number;
  readonly children: ReactNode;
}

/** What lies past an edge of an axis. */
function Beyond({ from, top, handle, children }: BeyondProps): ReactNode {
  const justifyContent = handle > 0.75 ? 'start' : 'end';
  return (
    <div className="edge-beyond" style={{ left: `${100 * from}%`, top, height: LINE, justifyContent }}>
      {children}
    </div>
  );
}

/** What INCR replies to the last job. */
function lastCounter(reach: number): string {
  return near(counterOf(LAST, reach), SCORES_PER_TIER, '2³²');
}

/** A number by its distance from a landmark, where that is short: `2³² + 1`. */
function near(value: number, landmark: number, name: string): string {
  const distance = value - landmark;
  if (distance === 0) return name;
  if (Math.abs(distance) > 9) return String(value);
  return distance < 0 ? `${name} − ${-distance}` : `${name} + ${distance}`;
}

function Actions({ frame, act }: Props): ReactNode {
  const { tier } = frame.state;
  return (
    <Button main onClick={() => act('next')} disabled={tier === TIERS.max}>
      One tier further
    </Button>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  return (
    <Choice
      label="Counter"
      options={actions.counters.params[0].labels}
      value={frame.state.reach === REACH.min ? 'start' : 'wrap'}
      onChange={(value) => act('counters', value)}
    />
  );
}

export default defineFigure(edgeOfTheDouble, {
  title: 'Where 53 bits end',
  caption:
    'Six jobs of one tier arrive: zoe, yan, wes, tom, sam, rob. Try this: drag the tier across 2²¹, then the counter across 2³².',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
