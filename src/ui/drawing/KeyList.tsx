import { toText } from '#engine/redis/index.ts';
import type { ReactNode } from 'react';
import { useStage } from './stage-context.ts';

type Member = string | { readonly member: string; readonly score?: number | undefined };

/** A member's state, exposed to screen readers and as data attributes. */
export interface Marks {
  readonly head?: boolean | undefined;
  readonly due?: boolean | undefined;
  readonly claimed?: boolean | undefined;
}

interface KeyListProps<M extends Member> {
  /** The Redis key. */
  readonly name: string;
  /** For screen readers. Defaults to the key. */
  readonly label?: string;
  /** In the key's own order, wherever they are drawn. */
  readonly members: readonly M[];
  readonly marks?: (member: M, index: number) => Marks;
  /** What screen readers hear after the name of a member that is not drawn here, such as its due time. */
  readonly describe?: (member: M, index: number) => string | undefined;
  /** Draws a member. One that is not drawn is still listed for screen readers. */
  readonly children?: (member: M, index: number) => ReactNode;
}

/** A sorted set or list as an `<ol>`, which screen readers, the tests and the Markdown export read. */
export function KeyList<M extends Member>({
  name,
  label = name,
  members,
  marks,
  describe,
  children,
}: KeyListProps<M>): ReactNode {
  const { isMeasured, isNarrow } = useStage();
  // The server renders two layouts, but each key must appear in the markup only once.
  const hasData = isMeasured || !isNarrow;
  const occurrences = new Map<string, number>();
  const entries = members.map((entry, index) => {
    const { member, score } = typeof entry === 'string' ? { member: entry, score: undefined } : entry;
    occurrences.set(member, (occurrences.get(member) ?? 0) + 1);
    return (
      <Entry
        key={`${occurrences.get(member)}:${member}`}
        member={member}
        score={score}
        hasData={hasData}
        description={describe?.(entry, index)}
        {...marks?.(entry, index)}
      >
        {children?.(entry, index)}
      </Entry>
    );
  });
  return (
    <ol className="key-list" data-key={hasData ? name : undefined} aria-label={label}>
      {entries}
    </ol>
  );
}

interface EntryProps extends Marks {
  readonly member: string;
  readonly score: number | undefined;
  readonly hasData: boolean;
  readonly description: string | undefined;
  readonly children: ReactNode;
}

function Entry({ member, score, hasData, description, head, due, claimed, children }: EntryProps): ReactNode {
  const data = {
    'data-member': member,
    'data-score': score,
    'data-head': head || undefined,
    'data-due': due || undefined,
    'data-claimed': claimed || undefined,
  };
  const spoken = [!children && toText(member), description, head && 'head', due && 'due', claimed && 'claimed'].filter(
    Boolean,
  );
  return (
    <li {...(hasData && data)}>
      {children}
      {spoken.length > 0 && <span className="visually-hidden">{spoken.join(', ')}</span>}
    </li>
  );
}
