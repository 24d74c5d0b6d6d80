import { MAIL, MAX_PRIORITY, SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Handle, Job, KeyList, Label, Lane, Path, Result } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#lib/words.ts';
import { scaleLinear, scalePoint } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { NumberLine, offsetParts } from './NumberLine.tsx';
import { counterOf, exactScoreOf, JOBS, TIERS, tiesWithAnother, type EdgeActions, type EdgeState } from './scenario.ts';

export const HEIGHT = 380;
const ADDED_Y = 102;
const LINE_Y = 222;
const RUN_Y = 298;

function comparisonWithLimit(score: number): string {
  if (score === 2 ** 53) return '=';
  return score < 2 ** 53 ? '<' : '>';
}

export function Drawing({ frame, act, width, isNarrow }: DrawingProps<EdgeState, EdgeActions>): ReactNode {
  const { tier, reach } = frame.state;
  const members = frame.keys.sortedSet(MAIL.prioritized);
  const base = tier * SCORES_PER_TIER;
  const priorityX = scaleLinear([TIERS.min - 0.5, TIERS.max + 0.5], [0, width]);
  const edge = priorityX(MAX_PRIORITY + 0.5);
  const isWrapping = JOBS.some((id) => counterOf(id, reach) >= SCORES_PER_TIER);
  const jobs = JOBS.map((id, index) => {
    const counter = counterOf(id, reach);
    const rank = members.findIndex(({ member }) => member === id);
    return {
      id,
      counter,
      rank,
      offset: Number(exactScoreOf(id, frame.state) - BigInt(base)),
      stored: members[rank]!.score - base,
      hasJumped: isWrapping ? counter >= SCORES_PER_TIER : rank < index,
    };
  });
  const isInOrder = members.every(({ member }, rank) => member === JOBS[rank]);
  const offsets = jobs.flatMap(({ counter, offset, stored }) => [Math.min(counter, SCORES_PER_TIER), offset, stored]);
  const x = scalePoint(
    [0, ...offsets].toSorted((a, b) => a - b),
    [0, width],
  ).padding(0.5);
  const radius = Math.min(20, x.step() / 2 - 3);
  // The first column is for +0, so that each job is in line with its own arrival number.
  const pitch = width / (JOBS.length + 1);
  const cardWidth = Math.min(Math.max(pitch - 4, 40), 80);
  const centre = (index: number): number => (index + 1.5) * pitch;
  const runCentre = (rank: number): number => centre(isWrapping ? rank - 1 : rank);

  return (
    <>
      <Lane x={0} y={36} width={edge - 2} height={30} tone="success" label="Scores below 2⁵³" />
      <Lane x={edge} y={36} width={width - edge} height={30} tone="lost" />
      <Label x={width - 10} y={42} anchor="end" tone="lost" strong>
        {isNarrow ? 'Above: even only' : 'Above 2⁵³, a double skips odd numbers'}
      </Label>
      <Handle
        label="Priority"
        text={String(tier)}
        {...TIERS}
        value={tier}
        scale={priorityX}
        y={0}
        lineTo={42}
        width={168}
        onChange={(value) => act('tier', value)}
      >
        priority {tier}
      </Handle>
      <Label x={width / 2} y={ADDED_Y - 24} anchor="middle">
        Scores start at{' '}
        <b>
          {tier} × 2³² {comparisonWithLimit(base)} 2⁵³
        </b>
      </Label>
      <Label x={0} y={ADDED_Y + 13}>
        Added
      </Label>
      <Label x={isWrapping ? width : 0} y={RUN_Y + 13} anchor={isWrapping ? 'end' : 'start'}>
        Runs
      </Label>
      {jobs.map(({ id, counter, offset, stored, rank, hasJumped }, index) => {
        const isAstray = isWrapping ? hasJumped : offset !== stored;
        const arrival = counter > SCORES_PER_TIER ? `2³²+${offset}` : offsetParts(counter).join('');
        const isOvertaken = !isWrapping && rank > index;
        const [from, via] = [`${centre(index)},${ADDED_Y + 44}`, `${x(stored)},${LINE_Y}`];
        // A wrapped job's line curves to clear the scores that it passes.
        const bend = isWrapping ? `${centre(index)},${LINE_Y - 20} ${x(stored)},${ADDED_Y + 30}` : `${from} ${via}`;
        return (
          <Fragment key={id}>
            <Job
              name={id}
              detail={<span data-tone={isAstray ? 'lost' : 'arrival'}>{arrival}</span>}
              x={centre(index) - cardWidth / 2}
              y={ADDED_Y}
              width={cardWidth}
              isMarked={hasJumped && !isWrapping}
            />
            <Path
              d={`M${from}C${bend} ${via}L${runCentre(rank)},${RUN_Y}`}
              tone={hasJumped || isOvertaken ? 'lost' : 'muted'}
              weight={hasJumped ? 5 : isOvertaken ? 2.5 : 1.5}
              dashed={isOvertaken}
            />
          </Fragment>
        );
      })}
      <NumberLine base={base} x={x} y={LINE_Y} radius={radius} />
      <Result x={width / 2} y={HEIGHT - 29} anchor="middle" tone={isInOrder ? 'success' : 'lost'}>
        {isInOrder ? '✓ Jobs run in order' : '✗ Jobs run out of order'}
      </Result>
      <KeyList name={MAIL.prioritized} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member }, rank) => {
          const { hasJumped } = jobs.find(({ id }) => id === member)!;
          const isWrong = isWrapping ? hasJumped : member !== JOBS[rank];
          return (
            <Job
              name={member}
              detail={isWrong ? <b data-tone="lost">{ordinal(rank + 1)}</b> : ordinal(rank + 1)}
              x={runCentre(rank) - cardWidth / 2}
              y={RUN_Y}
              width={cardWidth}
              badge={tiesWithAnother(member, members) ? 'tie' : undefined}
              isMarked={hasJumped && !isWrapping}
            />
          );
        }}
      </KeyList>
    </>
  );
}
