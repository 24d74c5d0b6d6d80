import { MAIL } from '#engine/queue/index.ts';
import { Switch } from '#ui/controls/index.ts';
import { Actor, anchor, Arrow, Item, Job, KeyList, Label, Lane, Slot } from '#ui/drawing/index.ts';
import type { JobState as CardState, Rect, Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import './job-lifecycle.css';
import { isList, JOB_STATES, type JobState } from './job-states.ts';
import { layOut, ONE_LINE_CALL, type Stop } from './layout.ts';
import { DELAY, JOB_ID, OPTIONS, type LifecycleActions, type LifecycleState } from './scenario.ts';

type Props = DrawingProps<LifecycleState, LifecycleActions>;

const LANES: Readonly<Record<JobState, { readonly tone: Tone; readonly holds: string; readonly card: CardState }>> = {
  delayed: { tone: 'due', holds: 'runs later', card: 'waiting' },
  wait: { tone: 'ink', holds: 'ready, oldest\u00a0first', card: 'waiting' },
  prioritized: { tone: 'priority', holds: 'ready, by priority', card: 'waiting' },
  active: { tone: 'ink', holds: 'your code runs', card: 'running' },
  completed: { tone: 'success', holds: 'succeeded', card: 'finished' },
  failed: { tone: 'lost', holds: 'out of attempts', card: 'lost' },
};

const OPTION_CODE = { delay: `delay: ${DELAY}`, priority: 'priority: 1' };

export function Drawing(props: Props): ReactNode {
  const { keys, state } = props.frame;
  const { boxes, routes } = layOut(props);
  const travelled = pairs<Stop>(['producer', ...state.visited]);
  const card = (name: JobState): Rect => {
    const { x, y, width, height } = boxes[name];
    return { x: x + 9, y: y + height - 36, width: width - 18, height: 28 };
  };
  return (
    <>
      <Producer {...props} boxes={boxes} />
      {JOB_STATES.map((name) => (
        <Fragment key={name}>
          <Lane {...boxes[name]} tone={LANES[name].tone} />
          <Label {...anchor(boxes[name], 'top', -6)} anchor="middle" tone={LANES[name].tone} strong>
            {name}
          </Label>
          <Label {...anchor(boxes[name], 'top', -25)} anchor="middle" width={boxes[name].width - 6}>
            {LANES[name].holds}
          </Label>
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
          {({ member }) => <Job name={member} {...card(name)} state={LANES[name].card} isMarked />}
        </KeyList>
      ))}
    </>
  );
}

/** The call that adds the job, with each option's switch over the arrow that it selects. */
function Producer(props: Props & { readonly boxes: Readonly<Record<Stop, Rect>> }): ReactNode {
  const { frame, act, width, boxes } = props;
  const call = width < ONE_LINE_CALL ? { x: 10, y: 28, separator: <br /> } : { x: 112, y: 9, separator: ' ' };
  const { options } = frame.state;
  const chosen = OPTIONS.filter((option) => options[option]).map((option) => OPTION_CODE[option]);
  const middle = boxes.producer.height - 24;
  const centre = (name: JobState): number => anchor(boxes[name], 'top').x;
  const priority = Math.min(centre('prioritized') - 52, width - 114);
  const lefts = { delay: Math.min(centre('delayed') - 48, priority - 100), priority };
  return (
    <>
      <Actor kind="producer" name="Producer" {...boxes.producer} />
      <Label x={call.x} y={call.y} tone="ink">
        <code>
          queue.add('{JOB_ID}', data
          {chosen.length > 0 && (
            <>
              ,{call.separator}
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
        <Item key={option} x={lefts[option]} y={middle - 20} height={40} className="option-switch">
          <Switch checked={options[option]} onChange={() => act('toggle', option)}>
            {option}
          </Switch>
        </Item>
      ))}
    </>
  );
}
