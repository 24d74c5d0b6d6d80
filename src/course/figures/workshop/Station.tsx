import { Job, KeyList, Label, Lane, type JobProps, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { ComponentProps, ReactNode } from 'react';
import { ENVELOPE_HEIGHT } from './layout.ts';
import { displayName } from './queue.ts';

interface StationProps<M extends { readonly member: string }> extends Omit<
  ComponentProps<typeof KeyList<M>>,
  'children'
> {
  readonly box: Rect;
  readonly slots: readonly Rect[];
  /** Omit it if the box is drawn separately. */
  readonly title?: string;
  readonly tone?: Tone;
  /** Lists the members for screen readers without drawing anything. */
  readonly isHidden?: boolean;
  /** Fills the slots starting with the last member. */
  readonly reversed?: boolean;
  readonly card?: (member: M, index: number) => Partial<JobProps>;
}

const FLAP = (
  <svg className="workshop-flap" viewBox="0 0 100 14" preserveAspectRatio="none" aria-hidden="true">
    <path d="M2 1 50 13 98 1" />
  </svg>
);

/** One key on the route: its lane, the cards that fit and a count of the rest. */
export function Station<M extends { readonly member: string }>(props: StationProps<M>): ReactNode {
  const { box, slots, title, tone = 'muted', isHidden, reversed, card, ...list } = props;
  if (isHidden) return <KeyList {...list} />;
  const overflow = list.members.length - slots.length;
  return (
    <>
      {title && (
        <>
          <Lane {...box} tone={tone} />
          <Lane {...box} tone={tone} outlined />
          <Label x={box.x + 8} y={box.y + 3} tone={tone} strong>
            {title}
          </Label>
        </>
      )}
      {title && overflow > 0 && (
        <Label x={box.x + box.width - 6} y={box.y + 3} anchor="end" tone="ink" strong>
          +{overflow}
        </Label>
      )}
      <KeyList {...list}>
        {(entry, index) => {
          const slot = slots[reversed ? list.members.length - 1 - index : index];
          if (!slot) return null;
          const { detail, ...job } = card?.(entry, index) ?? {};
          const hasFlap = slot.height >= ENVELOPE_HEIGHT && job.state !== 'absent';
          return (
            <Job
              name={displayName(entry.member)}
              {...slot}
              {...job}
              detail={
                hasFlap ? (
                  <>
                    {FLAP}
                    {detail}
                  </>
                ) : (
                  detail
                )
              }
            />
          );
        }}
      </KeyList>
    </>
  );
}
