import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import { Dot, Item, Job, KeyList, Label, Line, Score } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#lib/words.ts';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const HEIGHT = { wide: 350, narrow: 336 };
const COUNTER_HEIGHT = 62;
const HEADINGS = 70;
const ROWS = 92;

export function Drawing({
  frame,
  width,
  height,
  isNarrow,
}: DrawingProps<CounterToggleState, CounterToggleActions>): ReactNode {
  const { counter, arrivals } = frame.state;
  const isOn = counter === 'on';
  const jobs = frame.keys.sortedSet(MAIL.prioritized);

  const card = { width: isNarrow ? 58 : 104, height: arrivals.length > 4 ? 44 : 50 };
  const scoreWidth = isNarrow ? 104 : width / 3;
  const scoreX = width - scoreWidth;
  const runX = scoreX - card.width - (isNarrow ? 6 : 12);
  // Close to the jobs, so that each number sits on its own job's line while the lines still cross.
  const counterX = card.width + (isNarrow ? 19 : 30);
  const counterWidth = isNarrow ? 84 : 132;
  const rows = scaleBand(arrivals.keys(), [ROWS, height + (arrivals.length > 3 ? 2 : 20)]);
  const top = (index: number): number => Math.round(rows(index)!);
  const middle = (index: number): number => top(index) + card.height / 2;

  const issued = Number(frame.keys.string(MAIL.pc) ?? 0);
  const runOrder = jobs.map(({ member }) => member);
  const source = { x: counterX, y: COUNTER_HEIGHT - 24 };

  return (
    <>
      <Item
        className="incr-counter"
        x={counterX - counterWidth / 2}
        y={0}
        width={counterWidth}
        height={COUNTER_HEIGHT}
        tone={isOn ? 'arrival' : 'muted'}
      >
        <code>INCR pc</code> <b>{isOn ? issued : 'off'}</b>
      </Item>
      <Label x={width} y={22} anchor="end" tone="ink" width={width - counterX - counterWidth / 2 - 8}>
        score = <b data-tone="priority">priority</b>&nbsp;×&nbsp;2³²
        {jobs.some(({ score }) => unpackPrioritized(score).arrival > 0) && (
          <>
            {' '}
            +&nbsp;<b data-tone="arrival">arrival</b>
          </>
        )}
      </Label>
      <Label x={0} y={HEADINGS}>
        {isNarrow ? 'Added' : 'Arrival order'}
      </Label>
      {issued > 0 && (
        <Line
          from={{ x: counterX, y: COUNTER_HEIGHT }}
          to={{ x: counterX, y: middle(issued - 1) }}
          tone="arrival"
          dashed
        />
      )}
      {arrivals.map((member, index) => (
        <Fragment key={member}>
          {runOrder.includes(member) && (
            <Line
              from={{ x: card.width, y: middle(index) }}
              to={{ x: runX, y: middle(runOrder.indexOf(member)) }}
              curve="horizontal"
              tone={index === 0 ? 'priority' : 'muted'}
              weight={index === 0 ? 3.5 : 2}
            />
          )}
          <Job name={toText(member)} detail={ordinal(index + 1)} x={0} y={top(index)} {...card} tone="priority" />
          {index < issued && (
            <Dot x={counterX} y={middle(index)} from={source} radius={14} tone="arrival" hollow>
              {index + 1}
            </Dot>
          )}
        </Fragment>
      ))}
      <Label x={runX} y={HEADINGS}>
        {isNarrow ? 'Runs' : 'Run order'}
      </Label>
      <Label x={scoreX + scoreWidth / 4} y={HEADINGS} anchor="middle">
        priority
      </Label>
      <Label x={width - scoreWidth / 4} y={HEADINGS} anchor="middle">
        arrival
      </Label>
      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => {
          const { tier, arrival } = unpackPrioritized(score);
          return (
            <>
              <Job
                name={toText(member)}
                detail={ordinal(rank + 1)}
                x={runX}
                from={{ x: 0, y: top(arrivals.indexOf(member)) }}
                y={top(rank)}
                {...card}
                tone="priority"
                look={rank === 0 ? 'filled' : undefined}
              />
              <Score
                x={scoreX}
                y={top(rank)}
                width={scoreWidth}
                score={score}
                fields={[
                  { name: 'priority', value: tier, tone: 'priority' },
                  { name: 'arrival', value: arrival === 0 && arrival, tone: 'muted' },
                ]}
              />
              {arrival > 0 && (
                <Item
                  className="arrival-ticket"
                  x={width - scoreWidth / 2 + 1.5}
                  y={top(rank)}
                  width={scoreWidth / 2 - 1.5}
                  from={{ x: counterX - scoreWidth / 4, y: middle(arrival - 1) - 13 }}
                  tone="arrival"
                >
                  <b>{arrival}</b>
                </Item>
              )}
            </>
          );
        }}
      </KeyList>
    </>
  );
}
