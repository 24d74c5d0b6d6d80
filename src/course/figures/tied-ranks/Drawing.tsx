import { Item, Job, JOB, KeyList, Label, Lane } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, list, ordinal } from '#lib/words.ts';
import { groups } from 'd3-array';
import { scaleBand, scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { POINTS, ranksOf, SCORES, type TiedActions, type TiedState } from './scenario.ts';
import './tied-ranks.css';

const FLOOR = 210;
const ROW = 62;
const METHODS = [
  { method: 'ordinal', name: 'Ordinal', rule: 'read in reverse, so ties go Z to A' },
  { method: 'shared', name: 'Shared', rule: 'a tie skips the next ranks' },
  { method: 'dense', name: 'Dense', rule: 'a tie leaves no gap' },
] as const;
export const HEIGHT = FLOOR + METHODS.length * ROW + 4;
const y = scaleLinear([POINTS.min, POINTS.max], [FLOOR, JOB.height + 6]);

export function Drawing({ frame, act, width, isNarrow }: DrawingProps<TiedState, TiedActions>): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  const { featured } = frame.state;
  const ranked = players.toReversed();
  const x = scaleBand(
    ranked.map(({ member }) => member),
    [0, width],
  ).paddingInner(0.07);
  const cardWidth = Math.min(x.bandwidth() - 6, JOB.width);
  const isTied = (points: number): boolean => players.filter(({ score }) => score === points).length > 1;
  const span = (group: typeof ranked): { x: number; width: number } => ({
    x: x(group[0]!.member)!,
    width: x.bandwidth() + (group.length - 1) * x.step(),
  });
  return (
    <>
      {groups(ranked, ({ score }) => score).map(([score, group]) => (
        <Fragment key={group.at(-1)!.member}>
          <Lane
            {...span(group)}
            y={y(score)}
            height={FLOOR - y(score)}
            tone={isTied(score) ? 'arrival' : 'ink'}
            instant
          />
          {isTied(score) && score >= 30 && (
            <Label x={span(group).x + span(group).width / 2} y={y(score / 2) - 18} anchor="middle" tone="arrival">
              <b>tied on {score}</b>
              <br />
              sorted by name
            </Label>
          )}
        </Fragment>
      ))}
      <KeyList name={BOARD} label="Leaderboard, lowest score first" members={players}>
        {({ member, score }) => (
          <Job
            name={member}
            detail={isNarrow ? String(score) : `${score} pts`}
            x={x(member)! + (x.bandwidth() - cardWidth) / 2}
            y={y(score) - JOB.height}
            width={cardWidth}
            isMarked={member === featured}
            drag={{
              label: `${member}’s points`,
              text: count(score, 'point'),
              ...POINTS,
              step: 5,
              value: score,
              scale: y,
              axis: 'y',
              onChange: (points) => act(member as keyof TiedActions, points),
            }}
          />
        )}
      </KeyList>
      {METHODS.map(({ method, name, rule }, row) => (
        <Fragment key={method}>
          <Label x={0} y={FLOOR + row * ROW + 10} tone="ink">
            <b>{name}:</b> {rule}
          </Label>
          {groups(ranked, (player) => ranksOf(players, player)[method]).map(([rank, group]) => (
            <Item
              key={rank}
              {...span(group)}
              y={FLOOR + row * ROW + 30}
              height={34}
              tone={method === 'ordinal' && isTied(group[0]!.score) ? 'arrival' : 'ink'}
              className="rank-cell"
              instant
            >
              <span className="visually-hidden">{list(group.map(({ member }) => member))} </span>
              <b className={group.some(({ member }) => member === featured) ? 'drawing-result' : ''}>{ordinal(rank)}</b>
            </Item>
          ))}
        </Fragment>
      ))}
      <KeyList name={SCORES} label="Distinct scores" members={frame.keys.sortedSet(SCORES)} />
    </>
  );
}
