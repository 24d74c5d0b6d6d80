import { MAIL } from '#emq/keys.ts';
import { unpackPrioritized } from '#emq/scores.ts';
import { toText } from '#redis/index.ts';
import { Dot, Item, Job, KeyList, Label, Line, Score, useBeat } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#ui/words.ts';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const HEIGHT = 366;
const COUNTER_HEIGHT = 72;
const HEADINGS = 92;
const REORDER_BEAT = 5;
const ROWS = 116;

export function Drawing({ frame, width, isNarrow }: DrawingProps<CounterToggleState, CounterToggleActions>): ReactNode {
  const { counter, arrivals } = frame.state;
  const isOn = counter === 'on';
  const jobs = frame.keys.sortedSet(MAIL.prioritized);

  const card = { width: isNarrow ? 58 : 104, height: arrivals.length > 4 ? 44 : 50 };
  const scoreWidth = isNarrow ? 104 : width / 3;
  const scoreX = width - scoreWidth;
  const runX = scoreX - card.width - (isNarrow ? 6 : 12);
  const counterX = (card.width + runX) / 2;
  const counterWidth = isNarrow ? 96 : 144;
  const rows = scaleBand(arrivals.keys(), [ROWS, HEIGHT + (arrivals.length > 4 ? 0 : 12)]);
  const top = (index: number): number => Math.round(rows(index)!);
  const middle = (index: number): number => top(index) + card.height / 2;

  // The jobs take one number per beat, and only then change places.
  const beat = useBeat(counter);
  const isNumbering = isOn && beat < REORDER_BEAT;
  const issued = Math.min(beat + 1, Number(frame.keys.string(MAIL.pc)));
  const turnOf = (member: string): number => (isNumbering ? arrivals.indexOf(member) : 0);
  const runOrder = isNumbering ? arrivals.toSorted() : jobs.map(({ member }) => member);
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
      <Label x={width} y={isNarrow ? 18 : 28} anchor="end" tone="ink" width={isNarrow ? 134 : undefined}>
        score = <b data-tone="priority">priority</b> × 2³²
        {isOn && (
          <>
            {' '}
            +&nbsp;<b data-tone="arrival">arrival</b>
          </>
        )}
      </Label>
      <Label x={0} y={HEADINGS}>
        {isNarrow ? 'Added' : 'Arrival order'}
      </Label>
      {isOn && (
        <Line
          from={{ x: counterX, y: COUNTER_HEIGHT }}
          to={{ x: counterX, y: middle(arrivals.length - 1) }}
          tone="arrival"
          dashed
        />
      )}
      {arrivals.map((member, index) => (
        <Fragment key={member}>
          <Line
            from={{ x: card.width, y: middle(index) }}
            to={{ x: runX, y: middle(runOrder.indexOf(member)) }}
            curve="horizontal"
            tone={index === 0 ? 'priority' : 'muted'}
            weight={index === 0 ? 3.5 : 2}
          />
          <Job name={toText(member)} detail={ordinal(index + 1)} x={0} y={top(index)} {...card} tone="priority" />
          {isOn && (
            <Dot x={counterX} y={middle(index)} from={source} order={turnOf(member)} radius={14} tone="arrival" hollow>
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
        {({ member, score }) => {
          const { tier, arrival } = unpackPrioritized(score);
          const rank = runOrder.indexOf(member);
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
                  { name: 'arrival', value: !isOn && arrival, tone: 'muted' },
                ]}
              />
              {isOn && (
                <Item
                  className="arrival-ticket"
                  x={width - scoreWidth / 2 + 1.5}
                  y={top(rank)}
                  width={scoreWidth / 2 - 1.5}
                  from={{ x: source.x - scoreWidth / 4, y: source.y - 13 }}
                  order={turnOf(member)}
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
