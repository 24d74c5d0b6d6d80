import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import { Dot, Job, KeyList, Label, Line, Result, Score, Slot } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#lib/words.ts';
import { scalePoint } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { Counter, COUNTER } from './Counter.tsx';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const HEIGHT = 376;
const HEADINGS_Y = 74;
const RESULT_Y = 346;
const CARD_HEIGHT = 42;
const WIDE = { cardWidth: 104, gap: 18, scoreWidth: 170, fieldHeight: 26, hasRawScore: true };
const NARROW = { cardWidth: 56, gap: 14, scoreWidth: 102, fieldHeight: CARD_HEIGHT, hasRawScore: false };
/** Leaves room for the ring around a marked card. */
const LEFT = 4;

export function Drawing(props: DrawingProps<CounterToggleState, CounterToggleActions>): ReactNode {
  const { frame, act, width } = props;
  const { counter, arrivals } = frame.state;
  const jobs = frame.keys.sortedSet(MAIL.prioritized);
  const issued = Number(frame.keys.string(MAIL.pc) ?? 0);
  const rankOf = (id: string): number => jobs.findIndex(({ member }) => member === id);
  // The drawing follows the job that has waited the longest.
  const oldestRank = rankOf(arrivals[0]!);
  const [tone, mark] = oldestRank === 0 ? (['success', '✓'] as const) : (['lost', '✗'] as const);
  const exit = oldestRank === jobs.length - 1 ? 'last' : ordinal(oldestRank + 1);

  const { cardWidth, gap, scoreWidth, fieldHeight, hasRawScore } = props.isNarrow ? NARROW : WIDE;
  const scoreX = width - scoreWidth;
  const runX = scoreX - gap - cardWidth;
  // Close to the jobs, so that each number sits on its own job's wire while the wires still cross.
  const ticketX = LEFT + cardWidth + gap + 10;
  const rows = scalePoint(arrivals.keys(), [100, arrivals.length > 3 ? 296 : 278]).round(true);
  const middle = (row: number): number => rows(row)! + CARD_HEIGHT / 2;
  const card = { width: cardWidth, height: CARD_HEIGHT };
  const outlet = { x: ticketX, y: COUNTER.height };

  return (
    <>
      <Counter isOn={counter === 'on'} value={issued} onChange={(isOn) => act('counter', isOn ? 'on' : 'off')} />
      <Label x={width} y={22} anchor="end" tone="ink" width={width - COUNTER.width - 8}>
        score = <b data-tone="priority">priority</b>&nbsp;×&nbsp;2³² +&nbsp;<b data-tone="arrival">arrival</b>
      </Label>
      {Object.entries({
        Added: LEFT + cardWidth / 2,
        Runs: runX + cardWidth / 2,
        priority: scoreX + scoreWidth / 4,
        arrival: width - scoreWidth / 4,
      }).map(([heading, x]) => (
        <Label key={heading} x={x} y={HEADINGS_Y} anchor="middle">
          {heading}
        </Label>
      ))}
      {issued > 0 && <Line from={outlet} to={{ x: ticketX, y: middle(issued - 1) }} tone="arrival" dashed />}
      {arrivals.map((id, row) => (
        <Fragment key={id}>
          {rankOf(id) >= 0 && (
            <Line
              from={{ x: LEFT + cardWidth, y: middle(row) }}
              to={{ x: runX, y: middle(rankOf(id)) }}
              curve="horizontal"
              {...(row === 0 ? { tone, weight: 4 } : { weight: 2 })}
            />
          )}
          <Job name={toText(id)} detail={ordinal(row + 1)} x={LEFT} y={rows(row)!} {...card} isMarked={row === 0} />
          {row >= jobs.length && <Slot x={runX} y={rows(row)!} {...card} />}
          {row < issued && (
            <Dot x={ticketX} y={middle(row)} from={outlet} radius={13} tone="arrival" hollow>
              {row + 1}
            </Dot>
          )}
        </Fragment>
      ))}
      <KeyList name={MAIL.prioritized} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => {
          const { tier, arrival } = unpackPrioritized(score);
          const isOldest = rank === oldestRank;
          return (
            <>
              <Job
                name={toText(member)}
                detail={isOldest ? <b data-tone={tone}>{`${mark} ${ordinal(rank + 1)}`}</b> : ordinal(rank + 1)}
                x={runX}
                y={rows(rank)!}
                from={{ x: LEFT, y: rows(arrivals.indexOf(member))! }}
                {...card}
                isMarked={isOldest}
              />
              <Score
                x={scoreX}
                y={rows(rank)!}
                width={scoreWidth}
                height={fieldHeight}
                score={hasRawScore ? score : undefined}
                versus={score - arrival}
                fields={[
                  { name: 'priority', value: tier, tone: 'priority' },
                  { name: 'arrival', value: arrival === 0 && 0, tone: 'muted' },
                ]}
              />
              {arrival > 0 && (
                <Dot
                  x={width - scoreWidth / 4}
                  y={rows(rank)! + fieldHeight / 2}
                  from={{ x: ticketX, y: middle(arrival - 1) }}
                  radius={13}
                  tone="arrival"
                  hollow
                >
                  {arrival}
                </Dot>
              )}
            </>
          );
        }}
      </KeyList>
      <Result x={width / 2} y={RESULT_Y} anchor="middle" tone={oldestRank < 0 ? 'muted' : tone}>
        {oldestRank < 0 ? 'Same jobs again' : `${mark} First in, ${oldestRank === 0 ? 'first' : exit} out`}
      </Result>
    </>
  );
}
