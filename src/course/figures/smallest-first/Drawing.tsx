import { anchor, Arrow, Bar, grid, Handle, Item, Job, KeyList, Label, Lane } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { RunOrder } from '../shared/drawings/RunOrder.tsx';
import { Customer } from './Customer.tsx';
import { INITIAL_SCORES, KEY, SCORES, URGENT, type SmallestFirstActions, type SmallestFirstState } from './scenario.ts';
import './smallest-first.css';

type Props = DrawingProps<SmallestFirstState, SmallestFirstActions>;

export const HEIGHT = 410;
const WORKER = { x: 0, y: 80, height: 62 };
const SET = { x: 0, y: 158, height: HEIGHT - 158 };
const card = grid(
  { x: 12, y: SET.y + 32, width: 100, height: SET.height - 44 },
  { rows: Object.keys(INITIAL_SCORES).length, gap: 8 },
);

export function Drawing({ frame, act, width, isNarrow }: Props): ReactNode {
  const jobs = frame.keys.sortedSet(KEY);
  const taken = frame.state.taken.map(({ member }) => member);
  const pillWidth = isNarrow ? 56 : 100;
  const barX = anchor(card(0), 'right').x;
  const x = scaleLinear([SCORES.min, SCORES.max], [barX + pillWidth / 2 + 12, width - pillWidth / 2 - 8]);
  const exit = anchor(card(0), 'top');

  return (
    <>
      <Lane {...SET} width={width} outlined />
      <Label x={width - 12} y={SET.y + 7} anchor="end">
        <b>Sorted set</b>, {jobs.length > 0 ? 'smallest score first' : 'empty'}
      </Label>
      {jobs.length > 0 && <Arrow from={exit} to={{ ...exit, y: WORKER.y + WORKER.height + 3 }} tone="ink" weight={2} />}
      <KeyList name={KEY} members={jobs} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => (
          <>
            {/* The row glides to its new rank while the handle follows the pointer. */}
            <Item
              x={0}
              y={anchor(card(rank), 'centre').y}
              width={width}
              height={0}
              className={member === URGENT ? '' : 'quiet-score'}
            >
              <Bar x={barX} y={-4} width={x(score) - barX} height={8} tone="priority" instant />
              <Handle
                label={`Score of ${member}`}
                text={String(score)}
                value={score}
                {...SCORES}
                scale={x}
                y={-15}
                width={pillWidth}
                // Once the email is first, the next thing to do is to run it.
                isMain={member === URGENT && rank > 0}
                onChange={(value) => act('score', member, value)}
              >
                {isNarrow ? score : `score ${score}`}
              </Handle>
            </Item>
            <Job name={member} {...card(rank)} isMarked={member === URGENT} />
          </>
        )}
      </KeyList>
      <RunOrder {...WORKER} width={width} jobs={taken} status={taken.length > 0 ? 'running' : 'ready'} />
      <Customer rank={jobs.findIndex(({ member }) => member === URGENT)} right={Math.min(width - 1, 330)} />
    </>
  );
}
