import { Ghost, hop, Trace, Trail } from '#ui/drawing/cast/index.ts';
import { Label } from '#ui/drawing/index.ts';
import { PromotionScene, type DelayedJob } from '#ui/drawing/scenes/promotion/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatDuration, SECOND } from '#lib/time.ts';
import { ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { QueueKeys, readReadyJobs } from '../shared/drawings/ready-jobs.tsx';
import { DELAYED, runOrder } from '../shared/scenarios/delayed-jobs.ts';
import type { PromoteActions, PromoteState } from './scenario.ts';

const NAMES = {
  delayed: 'Delayed set',
  list: ['First: wait list', 'wait list', 'list'],
  set: ['Then: prioritized set', 'Then: prioritized', 'prioritized', 'set'],
};

/**
 * A job drops out of the delayed set before it is due. The line makes room, and it lands in the
 * position that its priority gives it. A second attempt finds only its outline.
 */
export function Drawing({ frame: { keys, state }, act, width }: DrawingProps<PromoteState, PromoteActions>): ReactNode {
  const { promoted, refused } = state;
  const order = runOrder(keys);
  const latest = promoted.at(-1);
  const delayed = DELAYED.map(({ id, due, priority }): DelayedJob => {
    const [isReady, wait] = [order.includes(id), formatDuration(due - OPENS)];
    return {
      member: id,
      due: due / SECOND,
      time: isReady ? { text: `${wait} early`, tone: 'due' } : { text: `${width < 330 ? '' : 'due '}in ${wait}` },
      state: 'waiting',
      priority,
      status: isReady ? 'gone' : 'delayed',
      trail: id === latest && !refused ? 'due' : 'muted',
      press: { label: `Promote ${id} now`, onPress: () => act('promote', id) },
    };
  });
  const subject = latest ?? order[0]!;
  return (
    <>
      <PromotionScene
        now={OPENS / SECOND}
        names={NAMES}
        delayed={delayed}
        {...readReadyJobs(keys)}
        worker={{ mood: 'awake' }}
        marked={latest}
        hasRanks
        verdict={
          refused
            ? { text: 'Error −3', caption: 'nothing to promote', tone: 'lost' }
            : {
                text: `${subject} runs ${ordinal(order.indexOf(subject) + 1)}`,
                caption: subject === order[0] ? 'It has no priority' : `behind ${order[0]}, which has no priority`,
                tone: 'ink',
              }
        }
      >
        {({ top, list }, row) => {
          const slot = row.find(({ member }) => member === refused);
          const head = { x: list.set.x + list.slot / 2, y: list.floor - list.jobHeight - 4 };
          const exit = hop(20)(head, { x: list.worker.x, y: list.worker.top - 6 });
          return (
            <>
              <Trail points={exit} tone="due" />
              <Label
                x={(head.x + list.worker.x) / 2}
                y={Math.min(...exit.map(({ y }) => y)) - 40}
                anchor="middle"
                tone="due"
              >
                <b>no priority</b>
                <br />
                runs first
              </Label>
              {slot && (
                <Trace>
                  <Label x={slot.x} y={top - 4} anchor="middle" tone="lost">
                    <b>{refused}</b> is
                    <br />
                    not here
                  </Label>
                  <Ghost x={slot.x} y={slot.y} scale={slot.look.scale}>
                    <b data-tone="lost">?</b>
                  </Ghost>
                </Trace>
              )}
            </>
          );
        }}
      </PromotionScene>
      <QueueKeys keys={keys} jobs={DELAYED} now={OPENS} />
    </>
  );
}
