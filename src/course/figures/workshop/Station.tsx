import { Job, KeyList, Label, Lane, type JobProps, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { ComponentProps, ReactNode } from 'react';
import { displayName } from './queue.ts';

interface StationProps<M extends { readonly member: string }> extends Omit<
  ComponentProps<typeof KeyList<M>>,
  'children'
> {
  readonly box: Rect;
  readonly slots: readonly Rect[];
  /** Omit it if the box is drawn separately. */
  readonly title?: string;
  /** Follows the title if there is room. */
  readonly note?: string;
  readonly tone?: Tone;
  /** Lists the members for screen readers without drawing anything. */
  readonly isHidden?: boolean;
  /** Fills the slots starting with the last member. */
  readonly reversed?: boolean;
  readonly card?: (member: M, index: number) => Partial<JobProps>;
}

const CHARACTER_WIDTH = 6.6;

/** One key on the route: its lane, the cards that fit and a count of the rest. */
export function Station<M extends { readonly member: string }>(props: StationProps<M>): ReactNode {
  const { box, slots, title, note, tone = 'muted', isHidden, reversed, card, ...list } = props;
  if (isHidden) return <KeyList {...list} />;
  const overflow = list.members.length - slots.length;
  const hasNote = note && `${title} ${note}`.length * CHARACTER_WIDTH < box.width - 36;
  return (
    <>
      {title && (
        <>
          <Lane {...box} tone={tone} />
          <Label x={box.x + 8} y={box.y + 5} tone={tone}>
            <b>{title}</b>
            {hasNote && ` · ${note}`}
          </Label>
        </>
      )}
      {title && overflow > 0 && (
        <Label x={box.x + box.width - 4} y={box.y + 5} anchor="end" tone="ink" strong>
          +{overflow}
        </Label>
      )}
      <KeyList {...list}>
        {(entry, index) => {
          const slot = slots[reversed ? list.members.length - 1 - index : index];
          return slot && <Job name={displayName(entry.member)} tone={tone} {...slot} {...card?.(entry, index)} />;
        }}
      </KeyList>
    </>
  );
}
