import { MAIL } from '#emq/keys.ts';
import { unpackPrioritized } from '#emq/scores.ts';
import type { KeyView } from '#replay/index.ts';
import { Button } from '#ui/controls/index.ts';
import {
  Arrow,
  Item,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  priorityTone,
  Slot,
  useStage,
  Worker,
  type Rect,
} from '#ui/drawing/index.ts';
import { ordinal } from '#ui/words.ts';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';

interface PriorityQueueProps {
  readonly keys: KeyView;
  /** One band each, from the top. Priority 0 is the wait list. */
  readonly priorities: readonly number[];
  /** The priority of a job that has left the set. */
  readonly priorityOf: (job: string) => number;
  readonly onPop: () => void;
  readonly onAdd: (priority: number) => void;
}

const WORKER = { width: 112, narrowHeight: 86 };
const BUTTON = 44;

/** The waiting jobs in priority bands, and the worker that takes the head. */
export function PriorityQueue({ keys, priorities, priorityOf, onPop, onAdd }: PriorityQueueProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  // The wait list is served from its right end.
  const wait = keys.list(MAIL.wait);
  const prioritized = keys.sortedSet(MAIL.prioritized).map((job) => ({ ...job, ...unpackPrioritized(job.score) }));
  const jobsIn = (priority: number): readonly string[] =>
    priority === 0
      ? wait.toReversed()
      : prioritized.filter(({ tier }) => tier === priority).map(({ member }) => member);
  const headPriority = priorities.find((priority) => jobsIn(priority).length > 0);
  const head = headPriority === undefined ? undefined : jobsIn(headPriority)[0];

  const left = isNarrow ? 0 : WORKER.width + 88;
  const bands = scaleBand(priorities, [isNarrow ? WORKER.narrowHeight + 40 : 24, height])
    .paddingInner(0.05)
    .round(true);
  const hasScores = bands.bandwidth() >= 90;
  const pitch = hasScores ? JOB.width + 8 : 78;
  const capacity = Math.floor((width - left - BUTTON - 16) / pitch);
  const cardTop = (priority: number): number => bands(priority)! + (hasScores ? 28 : 24);

  function card(name: string, priority: number, detail: string, score?: number): ReactNode {
    const column = jobsIn(priority).indexOf(name);
    if (column >= capacity) return null;
    const y = cardTop(priority);
    return (
      <Job
        {...{ name, detail, y }}
        x={left + 10 + column * pitch}
        width={pitch - 8}
        from={{ x: width - pitch, y }}
        score={hasScores ? score : undefined}
        tone={priorityTone(priority)}
        order={1}
        {...(name === head && { look: 'filled', badge: 'head', press: { label: `Take ${name}`, onPress: onPop } })}
      />
    );
  }

  return (
    <>
      {!isNarrow && (
        <Label x={left} y={0}>
          Served top to bottom, left to right
        </Label>
      )}
      <Label x={width} y={isNarrow ? WORKER.narrowHeight + 12 : 0} anchor="end" tone="arrival">
        counter: <b>{keys.string(MAIL.pc) ?? 'deleted'}</b>
      </Label>
      {priorities.map((priority) => {
        const overflow = jobsIn(priority).length - capacity;
        return (
          <Fragment key={priority}>
            <Lane
              x={left}
              y={bands(priority)!}
              width={width - left}
              height={bands.bandwidth()}
              tone={priorityTone(priority)}
            />
            <Label x={width - 10} y={bands(priority)! + 4} anchor="end" tone={priorityTone(priority)}>
              {overflow > 0 && `${overflow} more · `}
              <b>{priority === 0 ? 'No priority: wait list' : `Priority ${priority}`}</b>
            </Label>
            <Item x={width - BUTTON - 10} y={cardTop(priority)} width={BUTTON} height={BUTTON}>
              <Button
                aria-label={`Add a job with ${priority === 0 ? 'no priority' : `priority ${priority}`}`}
                onClick={() => onAdd(priority)}
              >
                Add
              </Button>
            </Item>
          </Fragment>
        );
      })}
      {priorities.includes(0) && (
        <KeyList name={MAIL.wait} members={wait} marks={(member) => ({ head: member === head })}>
          {(member) => card(member, 0, 'no score')}
        </KeyList>
      )}
      <KeyList name={MAIL.prioritized} members={prioritized} marks={({ member }) => ({ head: member === head })}>
        {({ member, tier, arrival, score }) => card(member, tier, `arrival ${arrival}`, score)}
      </KeyList>
      {headPriority !== undefined && (
        <PopArrow command={headPriority === 0 ? 'RPOPLPUSH' : 'ZPOPMIN'} left={left} headTop={cardTop(headPriority)} />
      )}
      <TakenJobs jobs={keys.list(MAIL.active)} priorityOf={priorityOf} />
    </>
  );
}

interface PopArrowProps {
  readonly command: string;
  /** The left edge of the bands and the top of the head's card. */
  readonly left: number;
  readonly headTop: number;
}

function PopArrow({ command, left, headTop }: PopArrowProps): ReactNode {
  const { isNarrow } = useStage();
  const y = headTop + JOB.height / 2;
  const [from, to, label] = isNarrow
    ? [
        { x: 50, y: headTop - 18 },
        { x: 50, y: WORKER.narrowHeight + 5 },
        { x: 98, y: WORKER.narrowHeight + 12 },
      ]
    : [
        { x: left + 6, y },
        { x: WORKER.width + 6, y },
        { x: (left + WORKER.width) / 2, y: y - 26 },
      ];
  return (
    <>
      <Arrow from={from} to={to} tone="ink" weight={2} order={2} />
      <Item {...label} order={2}>
        <Label x={0} y={0} anchor="middle" tone="ink">
          <code>{command}</code>
        </Label>
      </Item>
    </>
  );
}

/** @param props `jobs` is the active list, newest first */
function TakenJobs({
  jobs,
  priorityOf,
}: { readonly jobs: readonly string[] } & Pick<PriorityQueueProps, 'priorityOf'>): ReactNode {
  const { width, height, isNarrow } = useStage();
  const capacity = Math.floor(isNarrow ? (width - 10) / 84 : (height - 56) / 50);
  const visible = Math.min(jobs.length, capacity);
  const slot = (index: number): Rect => ({
    ...(isNarrow ? { x: 10 + 84 * index, y: 33, width: 78 } : { x: 12, y: 54 + 50 * index, width: JOB.width }),
    height: JOB.height,
  });
  const box = isNarrow ? { width, height: WORKER.narrowHeight } : { width: WORKER.width, height };
  return (
    <>
      <Worker x={0} y={0} {...box} status={jobs.length === 0 ? 'idle' : `${jobs.length} taken`} inline={isNarrow} />
      {jobs.length === 0 && <Slot {...slot(0)} />}
      <KeyList
        name={MAIL.active}
        label="Taken by the worker, newest first"
        members={jobs}
        marks={() => ({ claimed: true })}
      >
        {(member, age) =>
          age < visible && (
            <Job
              name={member}
              detail={`taken ${ordinal(jobs.length - age)}`}
              tone={priorityTone(priorityOf(member))}
              {...slot(visible - 1 - age)}
            />
          )
        }
      </KeyList>
    </>
  );
}
