import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import { Ghost, stateWhileWaiting, Tray, type Mood, type Outcome } from '#ui/drawing/cast/index.ts';
import { KeyList } from '#ui/drawing/index.ts';
import { PromotionScene, type DelayedJob } from '#ui/drawing/scenes/promotion/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration, formatTime, SECOND } from '#lib/time.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { QueueKeys } from '../shared/drawings/QueueKeys.tsx';
import { LAST_SECOND, runningJob, type SweepActions, type SweepState } from './scenario.ts';
import { Trapdoor } from './Trapdoor.tsx';

const MOODS: Readonly<Record<SweepState['worker'], Mood>> = {
  busy: 'busy',
  finishing: 'awake',
  calling: 'reading',
  idle: 'awake',
};
const NAMES = {
  list: ['wait list: no priority', 'wait list', 'list'],
  set: ['prioritized set: has a priority', 'set: has a priority', 'prioritized', 'set'],
};
const FIRST_SECOND = OPENS / SECOND;
/** The width that a job needs in the delayed row, in px. */
const SLOT = { wide: 86, narrow: 68 };

/**
 * The clock passes the jobs, but they stay on a closed trapdoor while the worker is busy. When it finishes, it pulls the
 * trapdoor open, and each due job in turn drops to the wait list or, if it has a priority, to the prioritized set.
 * The worker then takes the job at the front.
 */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  isNarrow,
}: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { now, jobs, worker, finished, held, moved, removed = [] } = state;
  // A job that the script has removed stays in its slot until it is routed.
  const inScript = new Set([...removed, held]);
  const present = new Set([...keys.sortedSet(MAIL.delayed).map(({ member }) => member), ...inScript]);
  const byDueTime = jobs.toSorted((a, b) => a.due - b.due);
  const claimToSlot = (id: string): number => Number(present.has(id) || moved.some((job) => job.id === id));
  const kept = new Set(
    byDueTime
      .toSorted((a, b) => claimToSlot(b.id) - claimToSlot(a.id))
      .slice(0, width / SLOT[isNarrow ? 'narrow' : 'wide']),
  );
  const hidden = jobs.filter((job) => present.has(job.id) && !kept.has(job)).length;
  const hasSwept = worker === 'idle' || (worker === 'busy' && finished !== undefined);
  const hasMoved = (id: string): boolean => moved.some((job) => job.id === id);

  const delayed = byDueTime
    .filter((job) => kept.has(job))
    .map(({ id, due, priority }): DelayedJob => {
      const isLate = present.has(id) && due < now;
      return {
        member: id,
        due: due / SECOND,
        time: inScript.has(id)
          ? { text: 'in batch', tone: 'ink' }
          : isLate
            ? { text: `${formatDuration(now - due)} late`, tone: 'lost' }
            : { text: present.has(id) ? formatTime(due) : '' },
        state: stateWhileWaiting(now - due),
        priority,
        status: present.has(id) ? 'delayed' : 'gone',
        trail: hasMoved(id) && !hasSwept ? (priority > 0 ? 'priority' : 'due') : undefined,
      };
    });

  const active = keys.list(MAIL.active);
  const job = { member: runningJob(active), isFinished: worker === 'finishing' };
  const batch = delayed.flatMap(({ member }, index) => (inScript.has(member) ? index : []));

  function judge(): Outcome | undefined {
    if (worker === 'calling') return { text: 'Worker sweeps', tone: 'ink' };
    if (hasSwept)
      return { text: moved.length > 0 ? `${count(moved.length, 'job')} moved` : 'Nothing due', tone: 'due' };
    const ready = jobs.filter(({ id, due }) => present.has(id) && due <= now);
    const stuck = ready.filter(({ due }) => due < now).length;
    if (stuck > 0) return { text: `${count(stuck, 'job')} stuck`, tone: 'lost' };
    return ready.length > 0 ? { text: `${count(ready.length, 'job')} due`, tone: 'due' } : undefined;
  }

  const end = Math.max(OPENS + 12 * SECOND, now, ...jobs.map(({ due }) => due)) / SECOND;
  return (
    <>
      <PromotionScene
        now={now / SECOND}
        clock={{
          format: (second) => formatTime(second * SECOND),
          drag: {
            min: FIRST_SECOND,
            max: Math.min(FIRST_SECOND + LAST_SECOND, end),
            nudge: 1,
            onChange: (second) => act('clock', second - FIRST_SECOND),
          },
        }}
        names={{ ...NAMES, delayed: hidden > 0 ? `Delayed (+${hidden})` : 'Delayed set' }}
        delayed={delayed}
        list={keys
          .list(MAIL.wait)
          .toReversed()
          .map((member) => ({ member, state: 'ready' }))}
        set={keys
          .sortedSet(MAIL.prioritized)
          .map((entry) => ({ ...entry, state: 'ready', priority: unpackPrioritized(entry.score).tier }))}
        worker={{ mood: MOODS[worker], job: worker === 'busy' || job.isFinished ? job : undefined }}
        marked={held}
        verdict={judge()}
      >
        {(measures) => (
          <>
            {delayed.map(
              ({ member, status }, index) =>
                status === 'gone' &&
                hasMoved(member) && (
                  <Ghost key={member} x={measures.slots(index + 0.5)} y={measures.axis} scale={measures.set.jobScale} />
                ),
            )}
            <Trapdoor measures={measures} worker={worker} finished={finished} />
            {batch.length > 0 && (
              <Tray
                x={measures.slots(batch[0]!) + 2}
                y={measures.top - 3}
                width={measures.slots(batch.at(-1)! + 1) - measures.slots(batch[0]!) - 6}
                height={measures.axis - measures.top + 1}
              />
            )}
          </>
        )}
      </PromotionScene>
      <KeyList name={MAIL.active} members={active} marks={() => ({ claimed: true })} />
      <QueueKeys keys={keys} jobs={jobs} now={now} />
    </>
  );
}
