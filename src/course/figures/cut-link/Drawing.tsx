import {
  Ground,
  Job,
  JOB_SIZE,
  Machine,
  Nameplate,
  useLanded,
  Worker,
  type Mood,
  type Route,
} from '#ui/drawing/cast/index.ts';
import { KeyList, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Cable } from './Cable.tsx';
import { Consequences } from './Consequences.tsx';
import { layOut } from './layout.ts';
import { cutLinks, hasCrashed, instantOf, liveServer, repeatedAttempt, type CutState } from './outcome.ts';
import { RedisServer } from './RedisServer.tsx';
import type { CutActions } from './scenario.ts';
import { KEYS, LINKS, type Link } from './simulation.ts';
import { BEAT_MS, TRIP_MS } from './story.ts';

/**
 * With the replica's cable cut, `charge` goes down to the worker and `email` comes in from the producer, but only the
 * primary knows. It crashes and the cables move to the replica, which has no `email`: that is the first failure. The
 * replica then sends its old `charge` to the worker, and the customer pays again: that is the second.
 */
export function Drawing({ frame, act, ...stage }: DrawingProps<CutState, CutActions>): ReactNode {
  const instant = instantOf(frame.state, frame.time);
  const { run, settings, now } = instant;
  const live = liveServer(instant);
  const latest = run.attempts.at(-1);
  const layout = layOut(stage, live, latest !== undefined);
  const cut = cutLinks(instant);
  const isRunning = latest !== undefined && now - latest.at <= BEAT_MS;
  const isRepeat = latest !== undefined && latest === repeatedAttempt(instant);
  const mood = useLanded<Mood>(
    isRunning ? 'busy' : cut.includes('worker') ? 'worried' : 'awake',
    undefined,
    latest?.id,
  );
  const halfBody = (JOB_SIZE.height * layout.taken.scale) / 2;
  const alongCable: Route = (from, to) => [
    from,
    ...layout.cables.worker.points.map(({ x, y }) => ({ x, y: y + halfBody })),
    to,
  ];
  function toneOf(link: Link): Tone {
    if (hasCrashed(instant) && (link === 'replica' || live === 'primary')) return 'muted';
    return link === 'worker' && isRepeat ? 'lost' : 'due';
  }
  return (
    <>
      <Ground y={layout.worker.y} />
      <Machine kind="producer" mood={cut.includes('producer') ? 'worried' : 'awake'} {...layout.producer} />
      <Nameplate {...layout.producer} name="Producer" />
      {!run.added.some(({ id }) => id === 'email') && (
        <Job name="email" detail="to add" state="waiting" side="right" {...layout.outbox} />
      )}
      <RedisServer server="primary" {...{ instant, layout }} />
      <RedisServer server="replica" {...{ instant, layout }} />
      {LINKS.map((link) => (
        <Cable
          key={link}
          name={link}
          {...layout.cables[link]}
          isCut={cut.includes(link)}
          tone={toneOf(link)}
          onPress={settings.setup ? () => act('cut', link) : undefined}
        />
      ))}
      <Worker {...layout.worker} mood={mood} />
      <Nameplate {...layout.worker} name="Worker" />
      {latest && (
        <Job
          key={latest.at}
          name={latest.id}
          label={isRepeat ? `${latest.id} again` : latest.id}
          state={isRunning ? 'ready' : isRepeat ? 'late' : 'finished'}
          move={{ from: layout[live].slot(latest.id), isEmerging: true, route: alongCable, ms: TRIP_MS }}
          {...layout.taken}
        />
      )}
      <Consequences {...{ instant, layout }} />
      {Object.values(KEYS).map((key) => (
        <KeyList key={key} name={key} members={frame.keys.sortedSet(key)} />
      ))}
    </>
  );
}
