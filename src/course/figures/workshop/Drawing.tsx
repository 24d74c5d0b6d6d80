import { fireTime, unpackPrioritized } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { Item, Label } from '#ui/drawing/index.ts';
import { countDelayedSlots, PromotionScene, type DelayedJob } from '#ui/drawing/scenes/promotion/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { SECOND } from '#lib/time.ts';
import type { ReactNode } from 'react';
import { assignSlots, listJobs, type DrawnJob } from './jobs.ts';
import { Keys } from './Keys.tsx';
import { layOut } from './layout.ts';
import { BOARD, dueLabel, isPaused, weekTime, type WorkshopState } from './queue.ts';
import { Readers } from './Readers.tsx';
import { PROMOTABLE, type WorkshopActions } from './scenario.ts';
import { Shelf, shelve } from './Shelf.tsx';
import { Signs } from './Signs.tsx';

const NAMES = {
  delayed: 'delayed',
  list: ['wait: served first', 'wait'],
  set: ['prioritized: lowest number first', 'prioritized', 'set'],
};
const WORKER_ACTIONS = [
  ['take', 'Take next job'],
  ['finish', 'Complete'],
  ['fail', 'Fail'],
] as const;

/**
 * An email leaves the mail app for its due time on the timeline, or for its place in the line. The worker takes the
 * first in line. A job that is sent drops into `completed` and its reader smiles, while one that fails goes back up.
 */
export function Drawing({ frame, act, ...stage }: DrawingProps<WorkshopState, WorkshopActions>): ReactNode {
  const { keys, state } = frame;
  const jobs = listJobs(keys, stage.isNarrow);
  const layout = layOut(stage, jobs.failed.length > 0);
  const slots = countDelayedSlots(stage);
  const shown = jobs.delayed.length > slots ? slots - 1 : slots;
  const waits = jobs.delayed.slice(0, shown).map(({ score }) => fireTime(score) - state.now);
  const positions = assignSlots(waits, shown);
  const hasOutcomes = jobs.completed.length + jobs.failed.length > 0;
  const hasBoard = hasOutcomes || keys.sortedSet(BOARD).some(({ score }) => score !== 0);
  const [running] = jobs.active;
  const shelves = (['completed', 'failed'] as const)
    .filter((ending) => jobs[ending].length > 0)
    .map((ending) => ({ ending, places: shelve(ending, jobs[ending], layout[ending], stage.isNarrow) }));
  const date = weekTime(state.now).split(' ');

  function toDelayed({ member, label, score }: DrawnJob, rank: number): DelayedJob {
    const due = fireTime(score);
    return {
      member,
      label,
      slot: positions[rank]!,
      due: due / SECOND,
      time: { text: dueLabel(due, state.now), tone: 'due' },
      state: due <= state.now ? 'ready' : member === state.lastFailed ? 'late' : 'waiting',
      status: 'delayed',
      press: rank < PROMOTABLE ? { label: `Promote ${label}`, onPress: () => act('promote', rank) } : undefined,
    };
  }

  return (
    <>
      <PromotionScene
        height={layout.sceneHeight}
        now={state.now / SECOND}
        clock={{ caption: () => date.slice(0, -1).join(' '), format: () => date.at(-1)! }}
        names={NAMES}
        producer="Mail app"
        delayed={jobs.delayed.slice(0, shown).map(toDelayed)}
        list={jobs.wait.map(({ member, label }) => ({ member, label }))}
        set={jobs.prioritized.map((job) => ({ ...job, priority: unpackPrioritized(job.score).tier }))}
        worker={{
          mood: running ? 'busy' : isPaused(keys) ? 'asleep' : 'awake',
          job: running && { ...running, note: jobs.active.length > 1 ? `active +${jobs.active.length - 1}` : 'active' },
        }}
        finished={shelves.flatMap(({ places }) => places)}
        marked={state.added}
      >
        {(measures) => (
          <Signs
            frame={frame}
            measures={measures}
            shown={shown}
            first={{ slot: positions[0] ?? 0, wait: waits[0] ?? Infinity }}
          />
        )}
      </PromotionScene>
      {WORKER_ACTIONS.map(([action, label], index) => (
        <Item key={action} className="workshop-button" instant {...layout.buttons[index]!}>
          <Button disabled={action !== 'take' && !running} onClick={() => act(action)}>
            {label}
          </Button>
        </Item>
      ))}
      {shelves.map(({ ending, places }) => (
        <Shelf
          key={ending}
          ending={ending}

          hidden={jobs[ending].length - places.length}
          {...layout[ending]}
        />
      ))}
      {!hasBoard && (
        <Label x={layout.completed.x + 8} y={layout.completed.y + 10} width={stage.width - layout.completed.x - 16}>
          {running ? (
            'Complete the active job to send it, or fail it to see what happens.'
          ) : (
            <>
              The worker takes from <code>wait</code> first, and then from <code>prioritized</code>.
            </>
          )}
        </Label>
      )}
      {hasBoard && <Readers keys={keys} onOpen={(reader) => act('open', reader)} {...layout.board} />}
      <Keys keys={keys} state={state} />
    </>
  );
}
