import { DAY } from '#lib/time.ts';
import { isTime } from '#engine/queue/index.ts';
import type { Content } from '#engine/redis/index.ts';
import { Axis, Bar, Dot, Item, Job, KeyList, Label, Lane, Stage, useStage } from '#ui/drawing/index.ts';
import type { Card } from '#ui/keys/cards.ts';
import { describeKey } from '#ui/keys/describe-key.ts';
import { clockTime } from '#lib/words.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { readable } from '#workbench/prompt/text.ts';

const ROW = 42;
const AXIS = 30;
/** Larger sets change without animation, which keeps long sessions responsive. */
const MAX_ANIMATED = 12;

interface SortedSetProps {
  readonly name: string;
  readonly content: Content;
  /** In Unix ms. */
  readonly now: number;
}

/** One row per member, with the score decoded as a time or a priority if it looks like one. */
export function SortedSet({ name, content, now }: SortedSetProps): ReactNode {
  const { meaning, cards } = describeKey(name, content, { now, decode: readable });
  return (
    <Stage height={cards.length * ROW + (isTime(meaning) ? AXIS : 0)} instant={cards.length > MAX_ANIMATED}>
      {() =>
        isTime(meaning) ? (
          <Timeline name={name} cards={cards} now={now} />
        ) : (
          <KeyList name={name} members={cards} marks={(_, rank) => ({ head: rank === 0 })}>
            {(card, rank) => (
              <Row
                card={card}
                rank={rank}
                text={meaning === 'number' ? `rank ${rank}` : card.detail}
                isFilled={rank === 0}
              />
            )}
          </KeyList>
        )
      }
    </Stage>
  );
}

const cardWidth = (stageWidth: number): number => Math.round(0.34 * stageWidth);

interface RowProps {
  readonly card: Card;
  readonly rank: number;
  /** What the score means. */
  readonly text?: string | undefined;
  readonly isFilled: boolean | undefined;
}

function Row({ card: { name, score, tone = 'ink' }, rank, text, isFilled }: RowProps): ReactNode {
  const width = cardWidth(useStage().width);
  return (
    <>
      <Job
        name={name}
        x={0}
        y={rank * ROW + 6}
        width={width}
        height={32}
        tone={tone}
        look={isFilled ? 'filled' : undefined}
      />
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

function Timeline({ name, cards, now }: Omit<SortedSetProps, 'content'> & { readonly cards: Card[] }): ReactNode {
  const { width, height } = useStage();
  const times = cards.map(({ time }) => time!);
  const from = Math.min(now, ...times);
  const to = Math.max(now, ...times, from + 1);
  const left = cardWidth(width) + 6;
  const x = scaleLinear([from, to], [left + 24, width - 44]);
  const next = cards.findIndex(({ isDue }) => !isDue);
  return (
    <>
      <Lane x={left} y={4} width={x(now) - left} height={height - AXIS - 4} tone="due" instant />
      <Axis scale={x} y={height - AXIS} ticks={[from, to]} format={to - from < DAY ? clockTime : isoDate} />
      <KeyList name={name} members={cards} marks={({ isDue }, rank) => ({ due: isDue, head: rank === next })}>
        {(card, rank) => {
          const time = times[rank]!;
          return (
            <>
              <Row card={{ ...card, tone: 'due' }} rank={rank} isFilled={card.isDue} />
              <Bar x={left} y={rank * ROW + 13.5} width={x(time) - left} height={1} tone="due" instant />
              <Dot x={x(time)} y={rank * ROW + 14} tone="due" hollow={!card.isDue} instant />
              {(card.isDue || rank === next) && (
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
