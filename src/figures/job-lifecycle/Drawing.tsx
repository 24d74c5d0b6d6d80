import { MAIL } from '#emq/keys.ts';
import { Switch } from '#ui/controls/index.ts';
import { Actor, Arrow, Item, Job, JOB, KeyList, Label, Lane, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { pairs } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { isList, JOB_STATES, type JobState } from './job-states.ts';
import { layOut, type Stop } from './layout.ts';
import { JOB_ID, OPTIONS, type LifecycleActions, type LifecycleState } from './scenario.ts';

const LANES: Readonly<Record<JobState, { readonly tone: Tone; readonly holds: string }>> = {
  delayed: { tone: 'due', holds: 'runs later' },
  wait: { tone: 'ink', holds: 'ready, oldest first' },
  prioritized: { tone: 'priority', holds: 'ready, by priority' },
  active: { tone: 'ink', holds: 'your code runs' },
  completed: { tone: 'success', holds: 'succeeded' },
  failed: { tone: 'lost', holds: 'no attempts left' },
};

export function Drawing(props: DrawingProps<LifecycleState, LifecycleActions>): ReactNode {
  const { frame, act, width, isNarrow } = props;
  const { keys, state } = frame;
  const { boxes, routes } = layOut(props);
  const travelled = pairs<Stop>(['producer', ...state.visited]);
  return (
    <>
      <Actor kind="server" name="Producer" status={`queue.add('${JOB_ID}')`} inline={isNarrow} {...boxes.producer} />
      {OPTIONS.map((option, index) => (
        <Item key={option} x={(isNarrow ? 10 : width - 264) + 124 * index} y={isNarrow ? 42 : 16}>
          <Switch checked={state.options[option]} onChange={() => act('toggle', option)}>
            {option}
          </Switch>
        </Item>
      ))}
      {routes.map(({ source, target, from, to, label, labelAt }) => {
        const isTaken = travelled.some((move) => move[0] === source && move[1] === target);
        const tone = isTaken ? 'ink' : 'muted';
        return (
          <Fragment key={`${source} ${target}`}>
            <Arrow from={from} to={to} tone={tone} weight={isTaken ? 3 : 1} />
            <Label {...labelAt} anchor="middle" tone={tone} strong={isTaken} backdrop={from.x === to.x}>
              {label}
            </Label>
          </Fragment>
        );
      })}
      {JOB_STATES.map((name) => (
        <Fragment key={name}>
          <Lane {...boxes[name]} tone={LANES[name].tone} label={name} />
          {(!isNarrow || name !== state.visited.at(-1)) && (
            <Label x={boxes[name].x + 10} y={boxes[name].y + 26}>
              {LANES[name].holds}
            </Label>
          )}
        </Fragment>
      ))}
      {JOB_STATES.map((name) => (
        <KeyList
          key={name}
          name={MAIL[name]}
          members={isList(name) ? keys.list(MAIL[name]).map((member) => ({ member })) : keys.sortedSet(MAIL[name])}
        >
          {({ member }) => (
            <Job
              name={member}
              x={boxes[name].x + 10}
              y={boxes[name].y + boxes[name].height - JOB.compactHeight - 8}
              width={boxes[name].width - 20}
              tone={LANES[name].tone}
              look="filled"
            />
          )}
        </KeyList>
      ))}
    </>
  );
}
