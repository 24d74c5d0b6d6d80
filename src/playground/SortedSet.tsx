import { DAY } from '#lib/time.ts';
import { isTime, timeOf, type TimeMeaning } from '#emq/score-meaning.ts';
import { unpackPrioritized } from '#emq/scores.ts';
import type { ScoredMember } from '#redis/index.ts';
import {
  Axis,
  Bar,
  Dot,
  Item,
  Job,
  KeyList,
  Label,
  Lane,
  priorityTone,
  Stage,
  useStage,
  type JobProps,
} from '#ui/drawing/index.ts';
import { clockTime } from '#ui/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { drawnAs } from './pictures.ts';

const ROW = 42;
const AXIS = 30;
/** Larger sets change without animation, which keeps long sessions responsive. */
const MAX_ANIMATED = 12;

interface SortedSetProps {
  readonly name: string;
  readonly members: readonly ScoredMember[];
  /** In Unix ms. */
  readonly now: number;
}

/** One row per member, with the score decoded as a time or a priority if it looks like one. */
export function SortedSet({ name, members, now }: SortedSetProps): ReactNode {
  const meaning = drawnAs(name, members);
  return (
    <Stage height={members.length * ROW + (isTime(meaning) ? AXIS : 0)} instant={members.length > MAX_ANIMATED}>
      {() =>
        isTime(meaning) ? (
          <Timeline {...{ name, members, now, meaning }} />
        ) : (
          <KeyList name={name} members={members} marks={(_, rank) => ({ head: rank === 0 })}>
            {(entry, rank) => {
              const { tier, arrival } = unpackPrioritized(entry.score);
              const decoded =
                meaning === 'prioritized'
                  ? { text: `priority ${tier} · arrival ${arrival}`, tone: priorityTone(tier) }
                  : { text: `rank ${rank}` };
              return <Row {...entry} {...decoded} rank={rank} look={rank === 0 ? 'filled' : undefined} />;
            }}
          </KeyList>
        )
      }
    </Stage>
  );
}

const cardWidth = (stageWidth: number): number => Math.round(0.34 * stageWidth);

interface RowProps extends ScoredMember, Pick<JobProps, 'tone' | 'look'> {
  readonly rank: number;
  /** What the score means. */
  readonly text?: string;
}

function Row({ member, score, rank, text, ...style }: RowProps): ReactNode {
  const width = cardWidth(useStage().width);
  return (
    <>
      <Job name={member} x={0} y={rank * ROW + 6} width={width} height={32} {...style} />
      <Item x={width + 12} y={rank * ROW + 4}>
        {text && (
          <Label x={0} y={0} tone="ink">
            {text}
          </Label>
        )}
        <Label x={0} y={18}>
          <code>{score}</code>
        </Label>
      </Item>
    </>
  );
}

function Timeline({ name, members, now, meaning }: SortedSetProps & { readonly meaning: TimeMeaning }): ReactNode {
  const { width, height } = useStage();
  const times = members.map(({ score }) => timeOf(score, meaning));
  const from = Math.min(now, ...times);
  const to = Math.max(now, ...times, from + 1);
  const left = cardWidth(width) + 6;
  const x = scaleLinear([from, to], [left + 24, width - 44]);
  const next = times.findIndex((time) => time > now);
  return (
    <>
      <Lane x={left} y={4} width={x(now) - left} height={height - AXIS - 4} tone="due" instant />
      <Axis scale={x} y={height - AXIS} ticks={[from, to]} format={to - from < DAY ? clockTime : isoDate} />
      <KeyList name={name} members={members} marks={(_, rank) => ({ due: times[rank]! <= now, head: rank === next })}>
        {(entry, rank) => {
          const time = times[rank]!;
          return (
            <>
              <Row {...entry} rank={rank} tone="due" look={time <= now ? 'filled' : undefined} />
              <Bar x={left} y={rank * ROW + 13.5} width={x(time) - left} height={1} tone="due" instant />
              <Dot x={x(time)} y={rank * ROW + 14} tone="due" hollow={time > now} instant />
              {(time <= now || rank === next) && (
                <Label x={x(time) + 9} y={rank * ROW + 5} tone="due">
                  {rank === next ? 'next' : 'due'}
                </Label>
              )}
            </>
          );
        }}
      </KeyList>
    </>
  );
}

function isoDate(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}
