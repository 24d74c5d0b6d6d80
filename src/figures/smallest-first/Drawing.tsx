import {
  Arrow,
  Bar,
  Dot,
  Handle,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  Slot,
  Worker,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { TRAY_HEIGHT, WorkerTray } from '../shared/drawings/WorkerTray.tsx';
import { INITIAL_SCORES, KEY, SCORES, URGENT, type SmallestFirstActions, type SmallestFirstState } from './scenario.ts';

export const HEIGHT = { wide: 350, narrow: 364 };
const WORKER_WIDTH = 120;

const toneOf = (job: string): Tone => (job === URGENT ? 'priority' : 'due');

export function Drawing({
  frame,
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<SmallestFirstState, SmallestFirstActions>): ReactNode {
  const jobs = frame.keys.sortedSet(KEY);
  const taken = frame.state.taken.map(({ member, score }) => ({
    name: member,
    detail: `score ${score}`,
    tone: toneOf(member),
  }));

  const set = isNarrow ? { x: 0, y: TRAY_HEIGHT + 26 } : { x: WORKER_WIDTH + 56, y: 0 };
  const card = isNarrow ? { width: 84, height: 36 } : { width: 96, height: 46 };
  const pillWidth = isNarrow ? 56 : 98;
  const cardX = set.x + 12;
  const barX = cardX + card.width;
  const x = scaleLinear([SCORES.min, SCORES.max], [barX + pillWidth / 2 + 10, width - pillWidth / 2 - 8]);
  const ranks = range(Object.keys(INITIAL_SCORES).length);
  const rows = scaleBand(ranks, [set.y + 48, height - 2]).round(true);
  const middle = (rank: number): number => rows(rank)! + card.height / 2;
  const arrow = isNarrow
    ? { from: { x: 54, y: set.y }, to: { x: 54, y: TRAY_HEIGHT + 4 } }
    : {
        from: { x: WORKER_WIDTH + 14, y: middle(taken.length) },
        to: { x: WORKER_WIDTH + 3, y: middle(taken.length) },
      };

  return (
    <>
      <Lane {...set} width={width - set.x} height={height - set.y} tone="due" label="Redis sorted set" />
      <Label x={width - 12} y={set.y + 6} anchor="end" tone="due">
        {jobs.length > 0 ? 'ordered by score' : 'empty'}
      </Label>
      {jobs.length > 0 && !isNarrow && (
        <Line from={{ x: cardX, y: middle(0) }} to={arrow.from} curve="horizontal" tone="ink" weight={2} />
      )}
      {jobs.length > 0 && <Arrow {...arrow} tone="ink" weight={2} />}
      <KeyList name={KEY} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => (
          <>
            <Job
              name={member}
              x={cardX}
              y={rows(rank)!}
              {...card}
              tone={toneOf(member)}
              {...(rank === 0 && { look: 'filled', badge: 'next' })}
            />
            {/* The row glides to its new rank while the handle follows the pointer. */}
            <Item x={0} y={middle(rank)} width={width} height={0}>
              {range(score + 1, SCORES.max + 1).map((notch) => (
                <Dot key={notch} x={x(notch)} y={0} radius={2} tone={toneOf(member)} instant />
              ))}
              <Bar x={barX - 3} y={-5} width={x(score) - barX} height={10} tone={toneOf(member)} instant />
              <Handle
                label={`Score of ${member}`}
                text={String(score)}
                value={score}
                {...SCORES}
                scale={x}
                y={-15}
                width={pillWidth}
                onChange={(value) => act('score', member, value)}
              >
                {isNarrow ? score : `score ${score}`}
              </Handle>
            </Item>
          </>
        )}
      </KeyList>
      {isNarrow ? (
        <WorkerTray jobs={taken} />
      ) : (
        <>
          <Worker x={0} y={0} width={WORKER_WIDTH} height={height} />
          {ranks.slice(taken.length).map((rank) => (
            <Fragment key={rank}>
              <Slot x={12} y={rows(rank)!} {...card} />
              <Label x={WORKER_WIDTH / 2} y={middle(rank) - 9} anchor="middle">
                runs {ordinal(rank + 1)}
              </Label>
            </Fragment>
          ))}
          {taken.map((job, rank) => (
            <Job key={job.name} id={job.name} {...job} x={12} y={rows(rank)!} {...card} />
          ))}
        </>
      )}
    </>
  );
}
