import { MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import { numbersIn } from '#replay/index.ts';
import type { ReactNode } from 'react';
import { Button, Choice, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Ladder, ROW, Rungs } from '#ui/Ladder.tsx';
import { List } from '#ui/List.tsx';
import { Route } from '#ui/Route.tsx';
import { Stage, StageLabel } from '#ui/Stage.tsx';
import { clockTime } from '#ui/words.ts';
import './retry-ladder.css';
import { ATTEMPTS, OTHERS, UNLUCKY, delayAfter, retryLadder, type RetryActions, type RetryState } from './scenario.ts';

type Props = PartProps<RetryState, RetryActions>;

const LABEL = 22;
const GAP = 8;
const LANE = LABEL + ROW + GAP;
const JOBS = OTHERS.length + 1;
/** The line where workers take jobs keeps room for all of them. */
const ACTIVE = LABEL + JOBS * ROW + GAP;
const DELAYED = ACTIVE + LANE;
const FAILED = DELAYED + LANE;
const HEIGHT = FAILED + LABEL + ROW;
/** From a lane's top to the middle of its first chip. */
const CHIP = LABEL + 12;
/** The ways run at the left; the lists begin behind them. */
const LEFT = 0.1;
const WAYS = { line: 0.065, delayed: 0.035, failed: 0.005 };
type Way = keyof typeof WAYS;
const { actions } = retryLadder;

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { tier, backoff, failed: failures } = frame.state;
  const active = frame.keys.list(MAIL.active);
  const canFail = active.includes(UNLUCKY);
  // A guess is not given away.
  const next = canFail && !guess ? wayAfter(failures + 1, backoff) : undefined;
  const way = (name: Way, to: number): ReactNode => (
    <Route x={WAYS[name]} end={LEFT - 0.012} from={ACTIVE + CHIP} to={to + CHIP} isNext={name === next} />
  );
  return (
    <Stage height={HEIGHT}>
      {tier === 0 ? <WaitLane wait={frame.keys.list(MAIL.wait)} /> : <PrioritizedLane keys={frame.keys} />}
      {way('line', 0)}
      {way('delayed', DELAYED)}
      {way('failed', FAILED)}
      <StageLabel at={{ x: LEFT, y: ACTIVE }}>
        {MAIL.active} · {UNLUCKY}
        {canFail ? ': ' : ' '}
        {canFail ? `attempt ${failures + 1} of ${ATTEMPTS}` : `has used ${failures} of ${ATTEMPTS} attempts`}
      </StageLabel>
      <List
        dataKey={MAIL.active}
        elements={active}
        top={ACTIVE + LABEL}
        left={LEFT}
        columns={JOBS}
        marksOf={(id) => ({
          claimed: true,
          ...(id === UNLUCKY && canFail && { onTap: () => act('fail'), tapLabel: 'let it fail' }),
        })}
      />
      <StageLabel at={{ x: LEFT, y: DELAYED }}>{MAIL.delayed}: the backoff’s delay</StageLabel>
      <Rungs
        dataKey={MAIL.delayed}
        members={frame.keys.sortedSet(MAIL.delayed)}
        top={DELAYED + LABEL}
        left={LEFT}
        fields={({ score }) => `due ${clockTime(fireTime(score))}`}
        marksOf={(_, rank) => ({ head: rank === 0 })}
      />
      <StageLabel at={{ x: LEFT, y: FAILED }}>{MAIL.failed}: no attempt is left</StageLabel>
      <Rungs
        dataKey={MAIL.failed}
        members={frame.keys.sortedSet(MAIL.failed)}
        top={FAILED + LABEL}
        left={LEFT}
        fields={({ score }) => `failed ${clockTime(score)}`}
      />
    </Stage>
  );
}

/** The way that a job takes when an attempt fails. */
function wayAfter(attempt: number, backoff: RetryState['backoff']): Way {
  const delay = delayAfter(attempt, backoff);
  if (delay === undefined) return 'failed';
  return delay > 0 ? 'delayed' : 'line';
}

function Actions({ frame, act }: Props): ReactNode {
  const { keys } = frame;
  return (
    <>
      <Button main onClick={() => act('fail')} disabled={!keys.list(MAIL.active).includes(UNLUCKY)}>
        Fail {UNLUCKY}
      </Button>
      <Button onClick={() => act('pass')} disabled={keys.sortedSet(MAIL.delayed).length === 0}>
        Let time pass
      </Button>
      <Button onClick={() => act('take')}>Take the next job</Button>
    </>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { backoff, tier } = frame.state;
  return (
    <>
      <Choice
        label="Backoff"
        options={actions.backoff.params[0].labels}
        value={backoff}
        onChange={(name) => act('backoff', name)}
      />
      <Select
        label="Priority of all three"
        options={numbersIn(actions.tier.params[0])}
        value={String(tier)}
        onChange={(chosen) => act('tier', Number(chosen))}
      />
    </>
  );
}

function WaitLane({ wait }: { readonly wait: readonly string[] }): ReactNode {
  return (
    <>
      <StageLabel at={{ x: LEFT, y: 0 }}>{MAIL.wait}: the line, the next at the right</StageLabel>
      <List
        dataKey={MAIL.wait}
        elements={wait}
        top={LABEL}
        left={LEFT}
        columns={JOBS}
        marksOf={(_, index) => ({ tier: 0, head: index === wait.length - 1 })}
      />
    </>
  );
}

function PrioritizedLane({ keys }: Pick<Props['frame'], 'keys'>): ReactNode {
  return (
    <>
      <StageLabel at={{ x: LEFT, y: 0 }}>{MAIL.prioritized}: the line, the next on top</StageLabel>
      <Ladder dataKey={MAIL.prioritized} members={keys.sortedSet(MAIL.prioritized)} top={LABEL} left={LEFT} />
    </>
  );
}

export default defineFigure(retryLadder, {
  title: 'A job that fails, and comes back',
  caption: `A failed attempt sends the job one of three ways; the next is bold. Try this: tap ${UNLUCKY} to let it fail.`,
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
