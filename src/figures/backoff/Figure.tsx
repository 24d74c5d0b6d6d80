import { MAIL } from '#emq/keys.ts';
import type { ReactNode } from 'react';
import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Handle } from '#ui/Handle.tsx';
import { scaleLinear } from '#ui/scale.ts';
import { Member, MemberList, Stage } from '#ui/Stage.tsx';
import { Axis, INSET } from '#ui/Axis.tsx';
import { roughly } from '#ui/words.ts';
import './backoff.css';
import { backoff, JOB, retriesOf, type BackoffActions, type BackoffState } from './scenario.ts';

type Props = PartProps<BackoffState, BackoffActions>;

const { actions } = backoff;
const [delayRange] = actions.delay.params;
const [attemptsRange] = actions.attempts.params;

/** So many steps of the base delay's handle make it ten times as long. */
const STEPS = 20;
const stepOf = (ms: number): number => Math.round(STEPS * Math.log10(ms));
const longest = retriesOf({ delay: delayRange.max, attempts: attemptsRange.max }).at(-1)!.at;
const [firstStep, lastStep] = [stepOf(delayRange.min), stepOf(longest)];
const scale = scaleLinear([firstStep / STEPS, lastStep / STEPS], INSET);
/** Logarithmic: what doubles stands at even distances, whatever it began with. */
const toX = (ms: number): number => scale(Math.log10(ms));
const ticks = [1000, 60_000, 3_600_000, 86_400_000, 365.25 * 86_400_000].map((value) => ({
  value,
  label: roughly(value),
}));

/** Up to so many attempts each retry has its words. */
const MAX_TOLD = 8;
const TOP = 52;
const ROW = 12;
const BOTTOM = TOP + (attemptsRange.max - 1) * ROW + 46;
const HEIGHT = BOTTOM + 30;

function Drawing({ frame, act, guess }: Props): ReactNode {
  const { delay, attempts, current } = frame.state;
  const all = retriesOf({ delay, attempts: attemptsRange.max });
  const last = toX(all[attempts - 2]!.at);
  return (
    <Stage height={HEIGHT}>
      {ticks.map(({ value }) => (
        <i
          key={value}
          className="backoff-grid"
          style={{ left: `${100 * toX(value)}%`, top: TOP, height: BOTTOM - TOP }}
        />
      ))}
      <Axis scale={toX} ticks={ticks} y={BOTTOM} grip={last} />
      <ol className="backoff-retries" aria-label="The other retries">
        {all.map(({ at }, index) => {
          const retry = index + 1;
          if (retry === current) return null;
          const isAllowed = retry < attempts;
          return (
            <li
              key={retry}
              aria-hidden={!isAllowed}
              data-allowed={isAllowed || undefined}
              data-over={retry < current || undefined}
              style={{ left: `${100 * toX(at)}%`, top: TOP + index * ROW }}
            >
              <i className="dot" />
              {/* What comes after this retry is the reader's to guess. */}
              {isAllowed && !guess && hasRoom(retry - current, attempts) && <Words {...all[index]!} />}
            </li>
          );
        })}
      </ol>
      <MemberList dataKey={MAIL.delayed}>
        {frame.keys.sortedSet(MAIL.delayed).map((scored) => {
          const retry = all[current - 1]!;
          return (
            <Member key={JOB} {...scored} at={{ x: toX(retry.at), y: TOP + (current - 1) * ROW }} head>
              <i className="dot" />
              <Words {...retry} name={JOB} />
            </Member>
          );
        })}
      </MemberList>
      <Handle
        label="Base delay"
        text={roughly(delay)}
        min={firstStep}
        // The slider goes on to the axis' end, the base delay stops before.
        max={lastStep}
        value={stepOf(delay)}
        x={toX(delay)}
        height={34}
        flag={`base ${roughly(delay)}`}
        onChange={(step) => act('delay', Math.min(Number((10 ** (step / STEPS)).toPrecision(2)), delayRange.max))}
      />
      <Handle
        label="Attempts"
        text={String(attempts)}
        {...attemptsRange}
        ends={[toX(all[0]!.at), toX(all.at(-1)!.at)]}
        value={attempts}
        x={last}
        top={TOP + (attempts - 1) * ROW + 8}
        height={BOTTOM - TOP - (attempts - 1) * ROW - 8}
        flag={`${attempts} attempts`}
        onChange={(value) => act('attempts', value)}
      />
    </Stage>
  );
}

/** Of many retries every other one is told of: two rows make a line of text. @param distance to the row that always is */
const hasRoom = (distance: number, attempts: number): boolean => attempts <= MAX_TOLD || distance % 2 === 0;

interface WordsProps {
  readonly delay: number;
  readonly at: number;
  readonly name?: string;
}

/** How long the job waits for a retry, and when that makes it come, on the side that has room. */
function Words({ delay, at, name }: WordsProps): ReactNode {
  return (
    <span className="member-mark" data-side={toX(at) < 0.5 ? 'right' : 'left'}>
      {name && <b>{name} </b>}+{roughly(delay)} → {roughly(at)}
    </span>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const { attempts, current } = frame.state;
  return (
    <Button main onClick={() => act('fail')} disabled={current === attempts - 1}>
      Fail again
    </Button>
  );
}

function Settings({ frame, act }: Props): ReactNode {
  const { delay, attempts } = frame.state;
  return (
    <>
      <NumberField label="Base delay, in ms" {...delayRange} value={delay} onChange={(ms) => act('delay', ms)} />
      <NumberField label="Attempts" {...attemptsRange} value={attempts} onChange={(value) => act('attempts', value)} />
    </>
  );
}

export default defineFigure(backoff, {
  title: 'Each delay is twice the last',
  caption:
    'A dot is a retry: its delay, and the time since the first failure. Try this: drag the number of attempts to the right.',
  height: HEIGHT,
  Drawing,
  Actions,
  Settings,
});
