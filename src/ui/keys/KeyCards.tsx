import type { ReactNode } from 'react';
import type { Card } from './cards.ts';
import './key-cards.css';

export interface ListedCard extends Card {
  readonly isRunning?: boolean;
  /** Draws a ring that says “look here”. */
  readonly isMarked?: boolean;
  readonly isHead?: boolean;
}

interface KeyCardsProps {
  /** The Redis key. */
  readonly name: string;
  /** In the order in which they are drawn. */
  readonly cards: readonly ListedCard[];
  /** Whether `cards` run from the end of the key. The markup always keeps the key's own order. */
  readonly isReversed?: boolean;
  /** `wrap` uses as many lines as it needs, `strip` shows as many cards as fit on one, and `table` has a row for each. */
  readonly layout?: 'wrap' | 'strip' | 'table';
  /** The value, if the key is a string that is printed beside the list. */
  readonly value?: string | undefined;
}

/** A key as a list of cards in normal flow. `KeyList` is the equivalent for cards that move on a stage. */
export function KeyCards({ name, cards, isReversed, layout = 'wrap', value }: KeyCardsProps): ReactNode {
  return (
    <ol className="key-cards" data-layout={layout} data-key={name} data-value={value} aria-label={name}>
      {(isReversed ? cards.toReversed() : cards).map((card, index) => (
        <li
          // oxlint-disable-next-line react/no-array-index-key -- a list may hold the same element twice
          key={index}
          data-member={card.member}
          data-score={card.score}
          data-head={card.isHead || undefined}
          data-due={card.isDue || undefined}
          data-running={card.isRunning || undefined}
          data-marked={card.isMarked || undefined}
          style={isReversed ? { order: -index } : undefined}
        >
          <span>{card.name}</span> {card.detail && <span>{card.detail}</span>}
        </li>
      ))}
    </ol>
  );
}
