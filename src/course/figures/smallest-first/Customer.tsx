import { Actor, Item, type Point, type Rect } from '#ui/drawing/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';

interface CustomerProps {
  readonly box: Rect;
  /** How many jobs will run before the email. */
  readonly ahead: number;
  /** Where the email was sent from, once it has been. */
  readonly sentFrom: Point | undefined;
}

/** Outlines on a 32 px grid. */
const ENVELOPE = 'M2 7h28v19H2zM2 7l14 11L30 7';
const LOCK = {
  closed: 'M6 15h20v14H6zM10 15V9a6 6 0 0 1 12 0v6M16 20v4',
  open: 'M3 15h20v14H3zM18 15V8a6 6 0 0 1 12 0v3M13 20v4',
};

function Outline({ d }: { readonly d: string }): ReactNode {
  return (
    <svg
      width={32}
      height={32}
      fill="none"
      stroke="currentColor"
      strokeWidth={2.2}
      strokeLinejoin="round"
      strokeLinecap="round"
      aria-hidden="true"
    >
      <path d={d} />
    </svg>
  );
}

/** The person who is waiting for the password reset email. */
export function Customer({ box, ahead, sentFrom }: CustomerProps): ReactNode {
  const tone = sentFrom ? 'success' : 'lost';
  const waiting = ahead > 0 ? `locked out, behind ${count(ahead, 'job')}` : 'locked out, but next in line';
  const [right, y] = [box.x + box.width, box.y + box.height / 2 - 16];
  return (
    <>
      <Actor kind="user" name="Customer" status={sentFrom ? 'got the password email' : waiting} tone={tone} {...box} />
      {sentFrom && (
        <Item x={right - 88} y={y} from={sentFrom} tone={tone}>
          <Outline d={ENVELOPE} />
        </Item>
      )}
      <Item x={right - 44} y={y} tone={tone} instant>
        <Outline d={sentFrom ? LOCK.open : LOCK.closed} />
      </Item>
    </>
  );
}
