import { Job, JOB_SIZE, labelSize, shorten, type Move } from '#ui/drawing/cast/index.ts';
import { Item, JobButton, useStage, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { countIn, type DrawnJob } from './list-jobs.ts';
import { measureSlots, type Layout, type Slots } from './layout.ts';
import { findWay, travel, type Origin } from './moves.ts';
import { isDigest, type Part } from './queue.ts';
import { PROMOTABLE } from './scenario.ts';

export type Box = Exclude<Part, 'active'>;

interface JobsProps {
  readonly jobs: readonly DrawnJob[];
  /** The jobs as they were, until those on the move have landed. */
  readonly earlier: readonly DrawnJob[];
  readonly layout: Layout;
  /** The keys to draw. */
  readonly boxes: readonly Box[];
  readonly added: string | undefined;
  readonly onPromote: (rank: number) => void;
}

const TONES: Readonly<Record<Box, Tone>> = {
  delayed: 'due',
  wait: 'muted',
  prioritized: 'priority',
  completed: 'success',
  failed: 'lost',
};
/** The widest label, in ems. */
const LABEL_WIDTH = 6;
/** If more jobs than this move together, the picture cuts to the result. */
const MAX_TRAVELLERS = 3;

/** Each key's box, with the jobs that fit in it and a count of the rest. */
export function Jobs({ jobs, earlier, layout, boxes, added, onPromote }: JobsProps): ReactNode {
  const { isNarrow } = useStage();
  const fit = (text: string): string => shorten(text, LABEL_WIDTH * labelSize(isNarrow), labelSize(isNarrow));
  const before = new Map(earlier.map((job) => [job.member, job]));
  const originOf = ({ member, part }: DrawnJob): Origin =>
    before.get(member)?.part ?? (isDigest(member) ? 'repeat' : member === added ? 'app' : part);
  // A job that the worker takes sets off before the next run that it schedules.
  const travellers = jobs
    .filter((job) => originOf(job) !== job.part)
    .toSorted((a, b) => Number(before.has(b.member)) - Number(before.has(a.member)));

  function slotsOf(part: Part): Slots {
    if (part === 'active')
      return { capacity: 1, scale: isNarrow ? 0.64 : 0.92, hasNames: true, place: () => layout.active };
    return measureSlots(layout.boxes[part], countIn(jobs, part), part === 'completed' || part === 'failed', isNarrow);
  }

  function moveOf(job: DrawnJob, scale: number): Move {
    if (travellers.length > MAX_TRAVELLERS) return { isCut: true };
    const turn = travellers.indexOf(job);
    if (turn < 0) return { ms: 340 };
    const [origin, height] = [originOf(job), JOB_SIZE.height * scale];
    const isOvertaking = origin === 'app' && job.part !== 'delayed' && job.rank < countIn(jobs, job.part) - 1;
    const isPastPrioritized = origin === 'app' && job.part === 'wait' && boxes.includes('prioritized');
    const isPastFinished = job.part === 'completed' && countIn(jobs, job.part) > 1;
    const lift = isOvertaking || isPastPrioritized || isPastFinished ? 2 * height : 0;
    return {
      ...travel(findWay(layout, origin, job.part), height / 2, lift),
      delay: turn * 400,
      isEmerging: !before.has(job.member),
    };
  }

  function drawJob(job: DrawnJob): ReactNode {
    const { member, name, part, rank } = job;
    const { capacity, scale, hasNames, place } = slotsOf(part);
    const isFolded = rank >= capacity;
    if (isFolded && !travellers.includes(job)) return null;
    const detail = job.detail && ((travellers.includes(job) && before.get(member)?.detail) || job.detail);
    return (
      <Job
        key={member}
        name={member}
        {...place(Math.min(rank, capacity - 0.5))}
        state={job.state}
        scale={scale}
        label={hasNames ? fit(name) : ''}
        detail={detail && <span data-tone={detail.tone}>{fit(detail.text)}</span>}
        isMarked={member === added}
        isLeaving={isFolded}
        move={moveOf(job, scale)}
      >
        {part === 'delayed' && rank < PROMOTABLE && (
          <JobButton label={`Promote ${name}`} onPress={() => onPromote(rank)} />
        )}
      </Job>
    );
  }

  return (
    <>
      {boxes.map((part) => {
        const rest = countIn(earlier, part) - slotsOf(part).capacity;
        return (
          <Item key={part} {...layout.boxes[part]} tone={TONES[part]} className="workshop-key">
            <b aria-hidden="true">
              {part} {rest > 0 && <span data-tone="ink">+{rest}</span>}
            </b>
          </Item>
        );
      })}
      {jobs.map(drawJob)}
    </>
  );
}
