import { Ground, Job, Machine, Tray } from '#ui/drawing/cast/index.ts';
import { anchor, KeyList, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, type ReactNode } from 'react';
import { Charges } from './Charges.tsx';
import { holdings } from './holdings.ts';
import { layOut } from './layout.ts';
import { LOOKS } from './looks.ts';
import { Outcomes } from './Outcomes.tsx';
import './race.css';
import { hasTurn, isOver, JOBS, KEY } from './race.ts';
import { RaceWorker } from './RaceWorker.tsx';
import { nameOf, type RaceActions, type RaceState } from './scenario.ts';

/**
 * Each read sends a copy of the job down to a worker, while the job itself stays in Redis. The first ZREM removes it,
 * and all that comes back is a number: 1 for the winner and 0 for the loser. A worker that runs its copy sends the
 * customer a charge, and the verdict follows when that has landed.
 */
export function Drawing({ frame, act, simple, ...stage }: DrawingProps<RaceState, RaceActions>): ReactNode {
  const { state, keys } = frame;
  const { race } = state;
  const due = keys.sortedSet(KEY);
  const layout = layOut(stage, race);
  const hasRoom = race.jobs === 1 && race.workers.length === 2;
  const jobs = JOBS.slice(0, race.jobs).flatMap(({ id }, slot) => {
    const from = layout.storedAt(slot);
    const stored = due.some(({ member }) => member === id) ? (
      <Job key={id} name={id} state="ready" {...from} />
    ) : (
      <Job key={`${id} gone`} name={id} label={hasRoom ? 'removed' : 'gone'} state="absent" {...from} />
    );
    const copies = layout.stations.map(({ jobAt }, worker) => {
      const progress = holdings(state, worker).get(id);
      // Only the worker that removes the job from Redis has the job itself.
      const isCopy = progress !== 'owned' && progress !== 'ran';
      return (
        progress && (
          <Job
            key={`${id} ${nameOf(worker)}`}
            name={id}
            label={isCopy && race.jobs === 1 ? `${id} (copy)` : id}
            isCopy={isCopy}
            state={LOOKS[progress].job}
            move={{ from, isEmerging: true, route: layout.routes.job, ms: 750 }}
            {...jobAt(slot)}
          />
        )
      );
    });
    return [stored, ...copies];
  });
  return (
    <>
      <KeyList name={KEY} members={due} marks={() => ({ due: true })} />
      {state.isSurveyShown ? (
        <Outcomes race={race} />
      ) : (
        <Fragment key={`${race.workers.length} ${race.jobs}`}>
          <Ground y={layout.floor} />
          <Tray {...layout.tray} isDue />
          <Label {...anchor(layout.tray, 'top', -6)} anchor="middle" tone="due">
            <b>Redis</b> delayed set
          </Label>
          <Machine kind="redis" mood="awake" {...layout.redis} />
          {race.workers.map((_, index) => (
            <RaceWorker
              key={nameOf(index)}
              {...{ state, index, layout }}
              canStep={isOver(race) || hasTurn(race, index)}
              onStep={simple ? undefined : () => act('step', index)}
            />
          ))}
          {jobs}
          <Charges state={state} layout={layout} />
        </Fragment>
      )}
    </>
  );
}
