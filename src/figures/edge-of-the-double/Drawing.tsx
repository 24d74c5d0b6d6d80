import { MAIL } from '#emq/keys.ts';
import { MAX_PRIORITY, SCORES_PER_TIER } from '#emq/scores.ts';
import { Arrow, Dot, Handle, Job, KeyList, Label, Lane, Line } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { ordinal } from '#ui/words.ts';
import { range } from 'd3-array';
import { scaleBand, scaleLinear, scalePoint } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { exactScoreOf, JOBS, TIERS, tiesWithAnother, type EdgeActions, type EdgeState } from './scenario.ts';

export const HEIGHT = 380;
const ADDED_Y = 104;
const LINE_Y = 220;
const RUN_Y = 312;
/** Marks the break in the number line between the smallest and largest arrivals. */
const BREAK = -1;

/** The stretch of the number line that the jobs need, as offsets from the priority's first score. */
function visibleOffsets(reach: number): number[] {
  if (reach === 0) return range(0, JOBS.length + 2);
  return [
    ...range(0, Math.max(reach, 2)),
    BREAK,
    ...range(SCORES_PER_TIER + reach - JOBS.length - 1, SCORES_PER_TIER + 1),
  ];
}

function offsetLabel(offset: number): string {
  if (offset === SCORES_PER_TIER) return '2³²';
  return offset > SCORES_PER_TIER / 2 ? `−${SCORES_PER_TIER - offset}` : `+${offset}`;
}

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
  const x = scalePoint(visibleOffsets(reach), [16, width - 16]);
  const radius = Math.min(16, x.step() / 2);
  const slots = scaleBand(JOBS.keys(), [0, width])
    .paddingInner(isNarrow ? 0.1 : 0.25)
    .paddingOuter(isNarrow ? 0 : 0.7);
  const centre = (index: number): number => slots(index)! + slots.bandwidth() / 2;
  const isExact = (offset: number): boolean => BigInt(base + offset) === BigInt(base) + BigInt(offset);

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
        width={148}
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
      {x.domain().map((offset) =>
        offset === BREAK ? (
          <Label key={offset} x={x(offset)!} y={LINE_Y - 12} anchor="middle">
            …
          </Label>
        ) : isExact(offset) ? (
          <Fragment key={offset}>
            <Line
              from={{ x: Math.max(x(offset)! - x.step() / 2, 0), y: LINE_Y }}
              to={{ x: Math.min(x(offset)! + x.step() / 2, width), y: LINE_Y }}
              tone="arrival"
              weight={3}
            />
            <Dot x={x(offset)!} y={LINE_Y} radius={radius} tone="arrival" hollow>
              {offsetLabel(offset)}
            </Dot>
          </Fragment>
        ) : (
          <Label key={offset} x={x(offset)!} y={LINE_Y - 9} anchor="middle" tone="lost">
            <s>{offsetLabel(offset)}</s>
          </Label>
        ),
      )}
      {JOBS.map((id, index) => {
        const offset = Number(exactScoreOf(id, frame.state) - BigInt(base));
        const stored = members.find(({ member }) => member === id)!.score - base;
        return (
          <Fragment key={id}>
            <Job
              name={id}
              detail={`${offset > SCORES_PER_TIER / 2 ? '2³²' : ''}${offsetLabel(offset)}`}
              x={slots(index)!}
              y={ADDED_Y}
              width={slots.bandwidth()}
            />
            <Arrow
              from={{ x: centre(index), y: ADDED_Y + 44 }}
              to={{ x: x(stored)! + 9 * (offset - stored), y: LINE_Y - radius - 3 }}
              curve="vertical"
              tone={offset === stored ? 'muted' : 'lost'}
              weight={2}
            />
          </Fragment>
        );
      })}
      <Label x={width / 2} y={HEIGHT - 19} anchor="middle">
        Run order
      </Label>
      <KeyList name={MAIL.prioritized} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
        {({ member, score }, rank) => {
          const isTied = tiesWithAnother(member, members);
          return (
            <>
              <Line
                from={{ x: x(score - base)!, y: LINE_Y + radius }}
                to={{ x: centre(rank), y: RUN_Y }}
                curve="vertical"
                tone={isTied ? 'lost' : 'muted'}
                weight={2}
              />
              <Job
                name={member}
                detail={ordinal(rank + 1)}
                x={slots(rank)!}
                y={RUN_Y}
                width={slots.bandwidth()}
                tone={isTied || JOBS[rank] !== member ? 'lost' : 'success'}
                badge={isTied ? 'tie' : undefined}
              />
            </>
          );
        }}
      </KeyList>
    </>
  );
}
