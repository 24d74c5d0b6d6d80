import { use, useState, type ReactNode } from 'react';
import { DragInput, type Drag } from './DragInput.tsx';
import { Item, type ItemProps } from './Item.tsx';
import { JobButton, type JobPress } from './JobButton.tsx';
import { MemberContext } from './KeyList.tsx';

/** Default sizes in px. A card without a `detail` line is compact. */
export const JOB = { width: 88, height: 44, compactHeight: 30 } as const;

/** `running` is the only solid fill. `lost` also means failed, and `absent` is a job that is planned, copied or gone. */
export type JobState = 'waiting' | 'due' | 'running' | 'finished' | 'lost' | 'absent';

export interface JobProps extends Omit<ItemProps, 'children' | 'className' | 'tone'> {
  readonly name: string;
  /** What the score means, such as `21:04` or `priority 1`. Colour a part with `<b data-tone>`. */
  readonly detail?: ReactNode;
  /** Defaults to `waiting`. */
  readonly state?: JobState | undefined;
  /** Draws a ring that says “look here”, which needs 4 px around the card. */
  readonly isMarked?: boolean | undefined;
  /** One word on the top edge, such as `head`. It needs 14 px above the card. */
  readonly badge?: string | undefined;
  readonly press?: JobPress | undefined;
  readonly drag?: Drag | undefined;
}

/** The card that stands for a job, or any other member, in every figure. */
export function Job({ name, detail, state = 'waiting', isMarked, badge, press, drag, ...item }: JobProps): ReactNode {
  const member = use(MemberContext);
  const [isDragging, setDragging] = useState(false);
  return (
    <Item
      {...item}
      id={item.id ?? member}
      width={item.width ?? JOB.width}
      height={item.height ?? (detail ? JOB.height : JOB.compactHeight)}
      instant={item.instant || isDragging}
      className={`job is-${state}${isMarked ? ' is-marked' : ''}`}
    >
      <b>{name}</b>
      {detail && <span className="job-detail">{detail}</span>}
      {badge && <span className="job-badge">{badge}</span>}
      {press && <JobButton {...press} />}
      {drag && <DragInput {...drag} onDraggingChange={setDragging} />}
    </Item>
  );
}
