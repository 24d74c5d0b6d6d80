import { MAIL } from '#engine/queue/index.ts';
import { Switch } from '#ui/controls/index.ts';
import {
  Actor,
  anchor,
  Arrow,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Slot,
  type Rect,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { isList, JOB_STATES, type JobState } from './job-states.ts';
import { layOut, type Stop } from './layout.ts';
import { DELAY, JOB_ID, OPTIONS, type LifecycleActions, type LifecycleState } from './scenario.ts';

type Props = DrawingProps<LifecycleState, LifecycleActions>;

const LANES: Readonly<Record<JobState, { readonly tone: Tone; readonly holds: string; readonly inShort: string }>> = {
  delayed: { tone: 'due', holds: 'runs later', inShort: 'runs later' },
  wait: { tone: 'ink', holds: 'ready, oldest first', inShort: 'ready' },
  prioritized: { tone: 'priority', holds: 'ready, by priority', inShort: 'ready' },
  active: { tone: 'ink', holds: 'your code runs', inShort: 'running' },
  completed: { tone: 'success', holds: 'succeeded', inShort: 'done' },
  failed: { tone: 'lost', holds: 'no attempts left', inShort: 'gave up' },
};

const OPTION_CODE = { delay: `delay: ${DELAY}`, priority: 'priority: 1' };

export function Drawing(props: Props): ReactNode {
  const { frame, isNarrow } = props;
  const { keys, state } = frame;
  const { boxes, routes } = layOut(props);
  const travelled = pairs<Stop>(['producer', ...state.visited]);
  const card = (name: JobState): Rect => {
    const { x, y, width, height } = boxes[name];
    const [margin, cardHeight] = isNarrow ? [6, 30] : [10, 34];
    return { x: x + margin, y: y + height - cardHeight - margin, width: width - 2 * margin, height: cardHeight };
  };
  return (
    <>
      <Producer {...props} boxes={boxes} />
      {JOB_STATES.map((name) => (
        <Fragment key={name}>
          <Lane {...boxes[name]} tone={LANES[name].tone} />
          <Label x={anchor(boxes[name], 'top').x} y={boxes[name].y + 6} anchor="middle" tone={LANES[name].tone} strong>
            {name}
          </Label>
          {(!isNarrow || name !== state.visited.at(-1)) && (
            <Label x={anchor(boxes[name], 'top').x} y={boxes[name].y + (isNarrow ? 34 : 25)} anchor="middle">
              {isNarrow ? LANES[name].inShort : LANES[name].holds}
            </Label>
          )}
          {state.visited.includes(name) && <Slot {...card(name)} tone={LANES[name].tone} />}
        </Fragment>
      ))}
      {routes.map(({ source, target, from, to, label, labelAt }) => {
        const isTaken = travelled.some((move) => move[0] === source && move[1] === target);
        const tone = isTaken ? 'ink' : 'muted';
        return (
          <Fragment key={`${source} ${target}`}>
            <Arrow from={from} to={to} tone={tone} weight={isTaken ? 3 : 1} />
            {label && (
              <Label {...labelAt} anchor="middle" tone={tone} strong={isTaken} backdrop={from.x === to.x}>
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
        >
          {({ member }) => <Job name={member} {...card(name)} tone={LANES[name].tone} look="filled" />}
        </KeyList>
      ))}
    </>
  );
}

/** The call that adds the job, with each option's switch over the arrow that it selects. */
function Producer({
  frame,
  act,
  width,
  isNarrow,
  boxes,
}: Props & { readonly boxes: Readonly<Record<Stop, Rect>> }): ReactNode {
  const { options } = frame.state;
  const chosen = OPTIONS.filter((option) => options[option]).map((option) => OPTION_CODE[option]);
  const middle = boxes.producer.height - 24;
  const centre = (name: JobState): number => anchor(boxes[name], 'top').x;
  const priority = Math.min(centre('prioritized') - 52, width - 112);
  const lefts = { delay: Math.min(centre('delayed') - 48, priority - 100), priority };
  return (
    <>
      <Actor kind="server" name="Producer" {...boxes.producer} />
      <Label x={isNarrow ? 10 : 112} y={isNarrow ? 28 : 9} tone="ink">
        <code>
          queue.add('{JOB_ID}', data
          {chosen.length > 0 && (
            <>
              ,{isNarrow ? <br /> : ' '}
              <b>{`{ ${chosen.join(', ')} }`}</b>
            </>
          )}
          )
        </code>
      </Label>
      <Label x={centre('wait')} y={middle - 9} anchor="middle">
        default
      </Label>
      {OPTIONS.map((option) => (
        <Item key={option} x={lefts[option]} y={middle - 20} width={100} height={40}>
          <Switch checked={options[option]} onChange={() => act('toggle', option)}>
            {option}
          </Switch>
        </Item>
      ))}
    </>
  );
}
