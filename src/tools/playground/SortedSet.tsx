import { offerPackedReading } from '#engine/diagnosis/index.ts';
import { isTime, unpackPrioritized } from '#engine/queue/index.ts';
import { formatScore, type Content } from '#engine/redis/index.ts';
import { Digits, Item, KeyList, Label, Stage, useStage } from '#ui/drawing/index.ts';
import type { Card } from '#ui/keys/cards.ts';
import { describeKey } from '#ui/keys/describe-key.ts';
import { JobCard } from '#ui/keys/JobCard.tsx';
import { shortDuration } from '#ui/keys/relative-time.ts';
import type { ReactNode } from 'react';
import { readable } from '#workbench/prompt/text.ts';

const ROW = 46;
/** Larger sets change without animation, which keeps long sessions responsive. */
const MAX_ANIMATED = 12;

interface SortedSetProps {
  readonly name: string;
  readonly content: Content;
  /** In Unix ms. */
  readonly now: number;
}

/** One row per member, with the score decoded if it is a time or in one of BullMQ’s sets. */
export function SortedSet({ name, content, now }: SortedSetProps): ReactNode {
  const { meaning, cards } = describeKey(name, content, { now, decode: readable });
  const head = cards.findIndex(({ isDue }) => !isDue);
  const badge = isTime(meaning) ? 'next' : 'head';
  const isPacked = meaning === 'delayed' || meaning === 'prioritized';
  const possibility = !isPacked && offerPackedReading(cards[0]?.score ?? 0);
  return (
    <>
      <Stage height={cards.length * ROW + 2} instant={cards.length > MAX_ANIMATED}>
        {() => (
          <KeyList name={name} members={cards} marks={({ isDue }, rank) => ({ due: isDue, head: rank === head })}>
            {(card, rank) => <Row card={card} rank={rank} now={now} badge={rank === head ? badge : undefined} />}
          </KeyList>
        )}
      </Stage>
      {possibility && <p className="key-more">{possibility}</p>}
    </>
  );
}

interface RowProps {
  readonly card: Card;
  readonly rank: number;
  readonly now: number;
  readonly badge: string | undefined;
}

function Row({ card, rank, now, badge }: RowProps): ReactNode {
  const { name, score = 0, isDue } = card;
  const width = Math.round(0.3 * useStage().width);
  return (
    <>
      <Item x={0} y={rank * ROW + 14} width={width} height={30}>
        <JobCard state={isDue ? 'due' : 'waiting'} badge={badge}>
          <b>{name}</b>
        </JobCard>
      </Item>
      <Item x={width + 12} y={rank * ROW + 11}>
        <Label x={0} y={0} tone="ink">
          {explainScore(card, rank, now)}
        </Label>
        <Label x={0} y={18}>
          {Number.isSafeInteger(score) && score >= 0 ? (
            <Digits value={score} />
          ) : (
            <code>{Number.isFinite(score) ? formatScore(score) : score}</code>
          )}
        </Label>
      </Item>
    </>
  );
}

function explainScore({ score = 0, detail, time, priority }: Card, rank: number, now: number): ReactNode {
  if (priority !== undefined)
    return (
      <>
        <b data-tone="priority">priority {priority}</b> ·{' '}
        <b data-tone="arrival">arrival {unpackPrioritized(score).arrival}</b>
      </>
    );
  if (time === undefined) return `rank ${rank}`;
  const gap = shortDuration(Math.abs(time - now));
  return (
    <>
      <b data-tone="due">due {time === now ? 'now' : time > now ? `in ${gap}` : `${gap} ago`}</b> · {detail}
    </>
  );
}
