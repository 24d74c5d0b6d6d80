import { Button } from '#ui/controls/index.ts';
import { Actor, Arrow, Dot, Item, Job, KeyList, Line, useBeat, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { hasTurn, KEY, nextCommand, PAYMENT, remainingTurns } from './race.ts';
import { nameOf, timesText, type RaceActions, type RaceState } from './scenario.ts';
import { commandName, TurnCard } from './TurnCard.tsx';

export const HEIGHT = 410;
const LANE = { y: 52, height: 292 };
const ROWS = { top: 102, bottom: 302 };
const CUSTOMER_TOP = 372;
const GUTTER = 26;

export function Drawing({
  frame: { state, keys, exchanges },
  act,
  width,
  isNarrow,
}: DrawingProps<RaceState, RaceActions>): ReactNode {
  const { race } = state;
  // Each turn sends one command, so these are the turns that this step added.
  const firstNewTurn = race.turns.length - exchanges.length;
  const due = keys.sortedSet(KEY);
  const order = [...race.turns.map(({ worker }) => worker), ...remainingTurns(race)];
  const lanes = scaleBand(range(race.workers.length), [GUTTER, width]).paddingInner(0.03);
  const rows = scaleBand(range(order.length), [ROWS.top, ROWS.bottom]).paddingInner(0.1);
  const laneWidth = lanes.bandwidth();
  const cardWidth = Math.min(laneWidth - 8, 190);
  const cell = (row: number): Rect => ({
    x: lanes(order[row]!)! + (laneWidth - cardWidth) / 2,
    y: rows(row)!,
    width: cardWidth,
    height: rows.bandwidth(),
  });
  const middle = (width + GUTTER) / 2;
  const source = { x: Math.max(middle - 28, 160), y: 8 };
  // The customer is charged only after the turn that runs the payment has appeared.
  const visibleTurns = Math.max(firstNewTurn + useBeat(race) - 1, firstNewTurn, 0);
  const charges = race.turns.slice(0, visibleTurns).filter(({ runs }) => runs.includes(PAYMENT)).length;
  const runWidth = Math.min((laneWidth - 4) / race.jobs, 124);
  return (
    <>
      <Actor
        kind="server"
        name="Redis"
        status={due.length > 0 ? `${due.length} due` : 'no due jobs left'}
        inline
        x={GUTTER}
        y={2}
        width={width - GUTTER}
        height={38}
      />
      <Line from={{ x: 10, y: ROWS.top }} to={{ x: 10, y: ROWS.bottom }} />
      {rows.domain().map((row) => (
        <Dot
          key={row}
          x={10}
          y={rows(row)! + rows.bandwidth() / 2}
          radius={10}
          tone="muted"
          hollow={row >= race.turns.length}
        >
          {row + 1}
        </Dot>
      ))}
      {race.workers.map((worker, index) => {
        const name = nameOf(index);
        const x = lanes(index)!;
        const ownRows = range(order.length).filter((row) => order[row] === index);
        const turns = ownRows.slice(0, worker.turns).map((row) => race.turns[row]!);
        const isDuplicate = (job: string): boolean =>
          turns.some(({ reply, runs }) => reply === 0 && runs.includes(job));
        const buttonWidth = laneWidth < 100 ? 36 : 52;
        return (
          <Fragment key={name}>
            <Worker name={laneWidth < 160 ? name : `Worker ${name}`} x={x} width={laneWidth} {...LANE} />
            <Item x={x + laneWidth - buttonWidth - 4} y={LANE.y + 3} width={buttonWidth} height={isNarrow ? 44 : 32}>
              <Button
                aria-label={`Step worker ${name}`}
                disabled={!hasTurn(race, index)}
                onClick={() => act('turn', index)}
              >
                Step
              </Button>
            </Item>
            {ownRows.slice(worker.turns).map((row, ahead) => {
              const isRead =
                ahead === 0
                  ? nextCommand(race.rule, worker)[0] !== 'ZREM'
                  : due.length === 0 && worker.toRemove.length <= ahead;
              const [short, long] = isRead ? ['read', 'read due jobs'] : ['remove', 'remove and run'];
              const plan = laneWidth < 125 ? short : long;
              return (
                <Job
                  key={ownRows.indexOf(row)}
                  name={race.rule === 'script' ? 'script' : plan}
                  look="ghost"
                  tone="muted"
                  {...cell(row)}
                />
              );
            })}
            <KeyList
              name={`worker ${name}`}
              label={`Commands sent by worker ${name}`}
              members={turns.map((turn, nth) => `${ownRows[nth]! + 1} ${commandName(turn)}`)}
            >
              {(_, nth) => (
                <TurnCard
                  turn={turns[nth]!}
                  {...cell(ownRows[nth]!)}
                  order={Math.max(ownRows[nth]! - firstNewTurn, 0)}
                />
              )}
            </KeyList>
            <KeyList
              name={`run by ${name}`}
              label={`Jobs run by worker ${name}`}
              members={worker.runs}
              marks={(job) => ({ claimed: !isDuplicate(job) })}
            >
              {(job, nth) => (
                <Job
                  id={isDuplicate(job) ? `${job} ${name}` : job}
                  name={runWidth < 115 ? job : `runs ${job}${isDuplicate(job) ? ' again' : ''}`}
                  x={x + laneWidth / 2 + (nth - worker.runs.length / 2) * runWidth + 2}
                  y={ROWS.bottom + 9}
                  width={runWidth - 4}
                  from={source}
                  look="filled"
                  tone={isDuplicate(job) ? 'lost' : 'success'}
                  order={race.turns.length - firstNewTurn}
                />
              )}
            </KeyList>
            {worker.runs.includes(PAYMENT) && (
              <Arrow
                from={{ x: x + laneWidth / 2, y: ROWS.bottom + 35 }}
                to={{ x: x + laneWidth / 2, y: CUSTOMER_TOP - 3 }}
                weight={2}
                tone={isDuplicate(PAYMENT) ? 'lost' : 'success'}
                order={5}
              />
            )}
          </Fragment>
        );
      })}
      <KeyList name={KEY} members={due} marks={() => ({ due: true })}>
        {({ member }, rank) => (
          <Job name={member} x={source.x + 60 * rank} y={source.y} width={56} tone="due" look="filled" />
        )}
      </KeyList>
      <Actor
        kind="user"
        name="Customer"
        status={charges === 0 ? 'not charged yet' : <b>charged {timesText(charges)}</b>}
        tone={charges === 0 ? undefined : charges === 1 ? 'success' : 'lost'}
        inline
        x={GUTTER}
        y={CUSTOMER_TOP}
        width={width - GUTTER}
        height={HEIGHT - CUSTOMER_TOP}
      />
    </>
  );
}
