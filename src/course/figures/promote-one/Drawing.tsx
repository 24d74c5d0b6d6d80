import { MAIL } from '#engine/queue/index.ts';
import {
  Ghost,
  Ground,
  Job,
  JOB_SIZE,
  Trace,
  Tray,
  useLanded,
  Verdict,
  Worker,
  WORKER_SIZE,
  type Move,
} from '#ui/drawing/cast/index.ts';
import { Arrow, Dot, JobButton, Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration } from '#lib/time.ts';
import { code, dueIn, ordinal } from '#lib/words.ts';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { QueueKeys } from '../shared/drawings/QueueKeys.tsx';
import { DELAYED, priorityText, RANKED, runOrder, WAITING } from '../shared/scenarios/delayed-jobs.ts';
import { layOut } from './layout.ts';
import type { PromoteActions, PromoteState } from './scenario.ts';

const TRAYS = [
  ['delayed', 'Delayed set', 'due'],
  ['wait', 'Wait list (first)', 'ink'],
  ['prioritized', 'Prioritized set', 'priority'],
] as const;
const JOBS = [...DELAYED, { id: WAITING, priority: 0 }, { id: RANKED.id, priority: RANKED.tier }];

/**
 * The ready jobs make room, and a job crosses from the delayed set, before it is due, to its position in the run order.
 * That position is announced once it has landed. A second attempt finds only its outline.
 */
export function Drawing({
  frame: { keys, state },
  act,
  ...stage
}: DrawingProps<PromoteState, PromoteActions>): ReactNode {
  const { promoted, refused } = state;
  const order = runOrder(keys);
  const latest = promoted.at(-1);
  const { floor, worker, trays, delayedRow, readyRow } = layOut(stage, order.length, keys.list(MAIL.wait).length);
  const earlier = useLanded(order, order.join());
  const crossing = JOBS.map(({ id }) => id).filter((id) => order.includes(id) !== earlier.includes(id));
  const doors = [trays.delayed.x + trays.delayed.width, trays.wait.x] as const;
  function moveOf(id: string): Move {
    if (!crossing.includes(id)) return { ms: 280 };
    const [out, into] = order.includes(id) ? doors : doors.toReversed();
    return {
      route: (from, to) => [from, { x: out!, y: from.y }, { x: into!, y: to.y }, to],
      ms: 850,
      delay: crossing.indexOf(id) * 450,
    };
  }
  const verdict = refused
    ? ({ text: 'Error −3: not delayed', tone: 'lost' } as const)
    : latest && ({ text: `${code(latest)} runs ${ordinal(order.indexOf(latest) + 1)}`, tone: 'ink' } as const);

  return (
    <>
      <div aria-hidden="true">
        <Ground y={floor} />
        {TRAYS.map(([key, name, tone]) => (
          <Fragment key={key}>
            <Tray {...trays[key]} />
            <Label x={trays[key].x + 9} y={trays[key].y + 6} tone={tone} strong>
              {name}
            </Label>
          </Fragment>
        ))}
        {DELAYED.map(({ id, due }, index) => {
          if (!order.includes(id)) return null;
          const { middle, ...stance } = delayedRow(index);
          const to = { x: doors[1] - 2, y: readyRow(order.indexOf(id)).middle };
          return (
            <Fragment key={id}>
              <Arrow from={{ x: doors[0], y: middle }} to={to} tone={id === latest ? 'ink' : 'muted'} weight={2} />
              {!crossing.includes(id) && (
                <Trace>
                  <Ghost {...stance}>{id === refused && <b data-tone="lost">?</b>}</Ghost>
                  <Label x={stance.x + (JOB_SIZE.width / 2 + 10) * stance.scale} y={middle - 19}>
                    {id}
                    <br />
                    <b data-tone={id === refused ? 'lost' : 'due'}>
                      {id === refused ? 'not here' : `${formatDuration(due - OPENS)} early`}
                    </b>
                  </Label>
                </Trace>
              )}
            </Fragment>
          );
        })}
        <Arrow
          from={{ x: worker.x, y: readyRow(order.length - 1).middle }}
          to={{ x: worker.x, y: worker.y + 4 }}
          tone="ink"
          weight={3}
          instant
        />
        {order.map((id, rank) => (
          <Dot
            key={ordinal(rank + 1)}
            x={worker.x}
            y={readyRow(rank).middle}
            radius={16}
            hollow={id !== latest || crossing.includes(id)}
            instant
          >
            {ordinal(rank + 1)}
          </Dot>
        ))}
      </div>
      <Worker {...worker} mood="awake" />
      <Label x={worker.x - (WORKER_SIZE.width * worker.scale) / 2 - 8} y={worker.y / 2 - 16} anchor="end">
        <b data-tone="ink">Worker</b>
        <br />
        next: {order[0]}
      </Label>
      {JOBS.map(({ id, priority }, index) => {
        const isReady = order.includes(id);
        const { x, y, scale } = isReady ? readyRow(order.indexOf(id)) : delayedRow(index);
        const detail = (
          <>
            <span data-tone={priority > 0 ? 'priority' : undefined}>{priorityText(priority)}</span>
            <br />
            {!isReady && <span data-tone="due">{dueIn(DELAYED[index]!.due - OPENS)}</span>}
          </>
        );
        return (
          <Job
            key={id}
            name={id}
            {...{ x, y, scale, detail }}
            side="right"
            state={isReady ? 'ready' : 'waiting'}
            isMarked={id === latest}
            move={moveOf(id)}
          >
            {!isReady && <JobButton label={`Promote ${id} now`} onPress={() => act('promote', id)} />}
          </Job>
        );
      })}
      {verdict && <Verdict key={verdict.text} {...verdict} x={stage.width / 2} y={floor + 7} anchor="middle" />}
      <QueueKeys keys={keys} jobs={DELAYED} now={OPENS} />
    </>
  );
}
