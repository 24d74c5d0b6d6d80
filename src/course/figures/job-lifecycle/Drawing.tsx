import { MAIL } from '#engine/queue/index.ts';
import { formatSeconds } from '#lib/time.ts';
import { Switch } from '#ui/controls/index.ts';
import {
  Ground,
  hop,
  Job,
  Machine,
  Tray,
  useChange,
  useIsUnderway,
  useLanded,
  Worker,
} from '#ui/drawing/cast/index.ts';
import type { JobState as Face, Mood, Move } from '#ui/drawing/cast/index.ts';
import { anchor, Arrow, Item, KeyList, Label, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import './job-lifecycle.css';
import { isList, JOB_STATES, type JobState } from './job-states.ts';
import { layOut, type Layout, type Stop } from './layout.ts';
import { DELAY, JOB_ID, OPTIONS, type LifecycleActions, type LifecycleState } from './scenario.ts';
import { COUNTDOWN_MS, Timer } from './Timer.tsx';

type Props = DrawingProps<LifecycleState, LifecycleActions>;

interface Key {
  readonly tone: Tone;
  readonly holds: string;
  /** How the job and the worker look while the job is in this key. */
  readonly face: Face;
  readonly mood: Mood;
}

const KEYS: Readonly<Record<JobState, Key>> = {
  delayed: { tone: 'due', holds: 'runs later', face: 'waiting', mood: 'awake' },
  wait: { tone: 'ink', holds: 'ready, oldest\u00a0first', face: 'ready', mood: 'reading' },
  prioritized: { tone: 'priority', holds: 'ready, by priority', face: 'ready', mood: 'reading' },
  active: { tone: 'ink', holds: 'your code runs', face: 'ready', mood: 'busy' },
  completed: { tone: 'success', holds: 'succeeded', face: 'finished', mood: 'awake' },
  failed: { tone: 'lost', holds: 'no tries left', face: 'late', mood: 'worried' },
};

const OPTION_CODE = { delay: `delay: ${DELAY}`, priority: 'priority: 1' };
/** The width that the producer needs to show its call on one line, in px. */
const ONE_LINE_CALL = 610;
/** The width of the call's second line with both options, in px. */
const LONGEST_LINE = 230;
const STEP: Move = { route: hop(0), ms: 600 };

/**
 * Each press moves the job along one arrow, which stays bold to show its route. In `delayed`, a timer runs down before
 * the job sets off. In `active`, the job stands on the worker, and both change their faces when it lands.
 */
export function Drawing(props: Props): ReactNode {
  const {
    keys,
    state: { visited },
  } = props.frame;
  const layout = layOut(props);
  const { measures, trays, routes, spot } = layout;
  const travelled = pairs<Stop>(['producer', ...visited]);
  const current = visited.at(-1)!;
  const landed = useLanded(current);
  const change = useChange(visited, visited.join());
  const isStep = change?.earlier.join() === visited.slice(0, -1).join();
  const isPromotion = isStep && visited.at(-2) === 'delayed';
  const isUnderway = useIsUnderway(change);
  const isRetry = current === 'delayed' && visited.length > 1;
  return (
    <>
      <Ground y={measures.floor} />
      <Producer {...props} {...layout} />
      {JOB_STATES.map((name) => {
        const tray = trays[name];
        // The job moves between the two rows, so their names go on the outside.
        const place =
          tray.y === measures.upper ? { ...anchor(tray, 'top', -5), width: tray.width } : anchor(tray, 'bottom', 2);
        return (
          <Fragment key={name}>
            <Tray {...tray} isDue={name === 'delayed'} />
            <Label {...place} anchor="middle">
              <b data-tone={KEYS[name].tone}>{name}</b>
              <br />
              {name !== 'delayed' && KEYS[name].holds}
            </Label>
          </Fragment>
        );
      })}
      <Timer
        {...trays.delayed}
        y={measures.upper + 26}
        height={props.isNarrow ? 26 : 36}
        isSet={current === 'delayed' && landed === 'delayed'}
        isCounting={isPromotion && isUnderway}
        idleText={visited.slice(0, -1).includes('delayed') ? `waited ${DELAY / 1000}\u00a0s` : KEYS.delayed.holds}
      />
      <Worker {...anchor(trays.active, 'bottom')} scale={measures.machine} mood={KEYS[landed].mood} />
      <Job
        name={JOB_ID}
        {...spot(current)}
        scale={measures.job}
        state={isRetry ? 'late' : KEYS[current].face}
        move={isStep ? { ...STEP, delay: isPromotion ? COUNTDOWN_MS : 0 } : { isCut: true }}
      />
      {routes.map(({ source, target, from, to, label, labelAt }) => {
        const isTaken = travelled.some((move) => move[0] === source && move[1] === target);
        const tone = isTaken ? 'ink' : 'muted';
        return (
          <Fragment key={`${source} ${target}`}>
            <Arrow from={from} to={to} tone={tone} weight={isTaken ? 3 : 1} />
            {label && (
              <Label {...labelAt} anchor="middle" tone={tone} strong={isTaken} backdrop={from.x === to.x} isSilent>
                {label}
              </Label>
            )}
          </Fragment>
        );
      })}
      {JOB_STATES.map((name) => (
        <KeyList
          key={name}
          name={MAIL[name]}
          members={isList(name) ? keys.list(MAIL[name]).map((member) => ({ member })) : keys.sortedSet(MAIL[name])}
          describe={() => (name === 'delayed' ? `due in ${formatSeconds(DELAY)}` : undefined)}
        />
      ))}
    </>
  );
}

/** The call that adds the job, with each option's switch over the arrow that it selects. */
function Producer({ frame, act, width, trays, measures }: Props & Layout): ReactNode {
  const laptop = { x: measures.margin + 36 * measures.machine, y: 4 + 64 * measures.machine };
  const isOneLine = width >= ONE_LINE_CALL;
  const { options } = frame.state;
  const chosen = OPTIONS.filter((option) => options[option]).map((option) => OPTION_CODE[option]);
  const middle = measures.upper - 42;
  const centre = (name: JobState): number => anchor(trays[name], 'top').x;
  const priority = Math.min(centre('prioritized') - 52, width - 114);
  const lefts = { delay: Math.min(centre('delayed') - 48, priority - 100), priority };
  return (
    <>
      <Machine kind="producer" mood="awake" {...laptop} scale={measures.machine} />
      <Label x={Math.min(2 * laptop.x - 2, width - LONGEST_LINE)} y={8} tone="ink">
        <div className={isOneLine ? undefined : 'visually-hidden'}>
          <b>Producer</b>
        </div>
        <code>
          queue.add('{JOB_ID}', data
          {chosen.length > 0 && (
            <>
              ,{isOneLine ? ' ' : <br />}
              <b>{`{ ${chosen.join(', ')} }`}</b>
            </>
          )}
          )
        </code>
      </Label>
      <Label x={centre('wait')} y={middle - 9} anchor="middle" isSilent>
        default
      </Label>
      {OPTIONS.map((option) => (
        <Item key={option} x={lefts[option]} y={middle - 20} height={40} className="option-switch">
          <Switch checked={options[option]} onChange={() => act('toggle', option)}>
            {option}
          </Switch>
        </Item>
      ))}
    </>
  );
}
