import {
  hop,
  Job,
  Machine,
  Nameplate,
  over,
  Tray,
  type JobState,
  type Mood,
  type Move,
} from '#ui/drawing/cast/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import type { Layout } from './layout.ts';
import {
  hasCrashed,
  liveServer,
  lostJob,
  repeatedAttempt,
  stateOn,
  writesOn,
  type Instant,
  type Server,
} from './outcome.ts';
import { JOBS } from './simulation.ts';
import { TRIP_MS } from './story.ts';

interface RedisServerProps {
  readonly server: Server;
  readonly instant: Instant;
  readonly layout: Layout;
}

/** What a server believes about a job, or undefined if the job has not been added yet. */
function copyOn(server: Server, instant: Instant, id: string): [JobState, string, Tone?] | undefined {
  const [own, original] = [stateOn(server, instant, id), stateOn('primary', instant, id)];
  if (!own) return server === 'replica' && original ? ['absent', 'missing', 'lost'] : undefined;
  if (own === 'completed') {
    const isRepeat = server === 'replica' && repeatedAttempt(instant)?.id === id;
    return isRepeat ? ['late', 'rerun', 'lost'] : ['finished', 'done', 'success'];
  }
  if (server === 'primary' && hasCrashed(instant))
    return lostJob(instant) === id ? ['lost', 'lost', 'lost'] : ['kept', 'to run'];
  return original === 'completed' ? ['kept', 'not done', 'lost'] : ['waiting', 'to run'];
}

function conditionOf(server: Server, instant: Instant): [Mood, string, Tone?] {
  if (server === 'primary') return hasCrashed(instant) ? ['crashed', 'crashed', 'lost'] : ['awake', 'in use'];
  if (liveServer(instant) === 'replica') return ['awake', 'took over', 'due'];
  const isStale = writesOn('replica', instant).length < instant.run.writes.length;
  return isStale ? ['worried', 'out of date', 'lost'] : ['awake', 'up to date'];
}

/** A server and its jobs. Each job has the same slot on both servers, so a stale replica visibly differs. */
export function RedisServer({ server, instant, layout }: RedisServerProps): ReactNode {
  const { tray, drum, nameplate, slot } = layout[server];
  const [mood, status, statusTone] = conditionOf(server, instant);
  function arrivalOf(state: JobState, id: string): Move {
    // A missing copy never crossed the link, so it must not travel along it.
    if (state === 'absent') return { delay: TRIP_MS };
    if (server === liveServer(instant)) return { from: layout.outbox, route: over(layout.outbox.y), ms: TRIP_MS };
    return { from: { ...layout.primary.slot(id), opacity: 0 }, route: hop(tray.height / 3), delay: TRIP_MS };
  }
  return (
    <>
      <Tray {...tray} />
      <Machine kind="redis" mood={mood} {...drum} />
      <Nameplate {...nameplate} name={server === 'primary' ? 'Primary' : 'Replica'} tone={statusTone}>
        {status}
      </Nameplate>
      {JOBS.map((id) => {
        const copy = copyOn(server, instant, id);
        if (!copy) return null;
        const [state, text, tone] = copy;
        return (
          <Fragment key={`${id} ${state === 'absent'}`}>
            <Job
              name={id}
              state={state}
              detail={<span data-tone={tone}>{text}</span>}
              move={arrivalOf(state, id)}
              {...slot(id)}
            />
            <p className="visually-hidden">
              {id}: {text}
            </p>
          </Fragment>
        );
      })}
    </>
  );
}
